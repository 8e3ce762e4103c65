using Ecom.Hosting.Http;
using Ecom.Recommendation;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddRecommendation();

var app = builder.Build();
app.MapRecommendation();
app.WarmUpAtStart("/v1/recommendations?preview=true");
return await app.RunOrMigrateAsync(args);
