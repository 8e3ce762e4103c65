using Ecom.Hosting.Http;
using Ecom.Ingestion;
using Ecom.Ingestion.Events;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddIngestion();
var app = builder.Build();
app.MapIngestion();
app.WarmUpAtStart("/v1/shop", ReaderWarmUp.RunAsync);
return await app.RunOrMigrateAsync(args);
