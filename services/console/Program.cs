using Ecom.Console;
using Ecom.Storage.Postgres;

var builder = WebApplication.CreateBuilder(args);
builder.AddConsole();

var app = builder.Build();
app.MapConsole();
return await app.RunOrMigrateAsync(args);
