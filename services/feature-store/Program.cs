using Ecom.FeatureStore;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddFeatureStore();

var app = builder.Build();
app.MapFeatureStore();
app.WarmUpAtStart("/v1/features/customer/warm-up");

return await app.RunOrMigrateAsync(args);
