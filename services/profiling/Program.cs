using Ecom.Profiling;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddProfiling();

var app = builder.Build();
app.MapProfiling();
return await app.RunOrMigrateAsync(args);
