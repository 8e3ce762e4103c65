using Ecom.Hosting.Http;
using Ecom.Recommendation;
using Ecom.Recommendation.Serving;

var builder = WebApplication.CreateBuilder(args);
builder.AddRecommendation();

var app = builder.Build();
app.MapRecommendation();
app.WarmUpAtStart("/v1/recommendations?preview=true", RecommendationWarmUp.RunAsync);
await app.RunAsync();
