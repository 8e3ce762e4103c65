using Ecom.Recommendation;
using Ecom.ServiceDefaults.Http;

var builder = WebApplication.CreateBuilder(args);
builder.AddRecommendation();

var app = builder.Build();
app.MapRecommendation();
app.WarmUpAtStart("/v1/recommendations?preview=true");
await app.RunAsync();
