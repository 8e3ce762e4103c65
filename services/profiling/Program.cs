using Ecom.Hosting.Http;
using Ecom.Profiling;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddProfiling();

var app = builder.Build();
app.MapProfiling();
app.WarmUpAtStart("/v1/customers/warm-up/profile");
return await app.RunOrMigrateAsync(args);
