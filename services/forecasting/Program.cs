using Ecom.Forecasting;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddForecasting();

var app = builder.Build();
app.MapForecasting();
return await app.RunOrMigrateAsync(args);
