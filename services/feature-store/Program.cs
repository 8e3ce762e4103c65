using Ecom.FeatureStore;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddFeatureStore();

var app = builder.Build();
app.MapFeatureStore();

return await app.RunOrMigrateAsync(args);
