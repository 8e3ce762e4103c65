using Ecom.Ingestion;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Http;

var builder = WebApplication.CreateBuilder(args);
builder.AddIngestion();
var app = builder.Build();
app.MapIngestion();
app.WarmUpAtStart("/v1/shop", Rehearsal.RunAsync);
await app.RunAsync();
