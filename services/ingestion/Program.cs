using Ecom.Hosting.Http;
using Ecom.Ingestion;
using Ecom.Ingestion.Events;

var builder = WebApplication.CreateBuilder(args);
builder.AddIngestion();
var app = builder.Build();
app.MapIngestion();
app.WarmUpAtStart("/v1/shop", ReaderWarmUp.RunAsync);
await app.RunAsync();
