using Ecom.Analytics;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddAnalytics();

var app = builder.Build();
app.MapAnalytics();
return await app.RunOrMigrateAsync(args);
