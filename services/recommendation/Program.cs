using Ecom.Hosting.Http;
using Ecom.Recommendation;
using Ecom.Recommendation.Serving;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddRecommendation();

var app = builder.Build();
app.MapRecommendation();
app.WarmUpAtStart("/v1/recommendations?preview=true", RecommendationWarmUp.RunAsync);
return await app.RunOrMigrateAsync(args);
