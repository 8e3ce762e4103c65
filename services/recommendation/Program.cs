using Ecom.Recommendation;
using Ecom.Recommendation.Placements;
using Ecom.ServiceDefaults.Http;

var builder = WebApplication.CreateBuilder(args);
builder.AddRecommendation();

var app = builder.Build();
app.MapRecommendation();
app.WarmUpAtStart("/v1/recommendations?preview=true", Rehearsal.RunAsync);
await app.RunAsync();
