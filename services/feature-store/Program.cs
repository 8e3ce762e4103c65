using Ecom.FeatureStore;
using Ecom.Hosting.Http;

var builder = WebApplication.CreateBuilder(args);
builder.AddFeatureStore();

var app = builder.Build();
app.MapFeatureStore();
app.WarmUpAtStart("/v1/features/customer/warm-up");

await app.RunAsync();
