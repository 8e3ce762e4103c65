using Ecom.Ingestion;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddIngestion();
var app = builder.Build();
app.MapIngestion();
return await app.RunOrMigrateAsync(args);
