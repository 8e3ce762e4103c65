using Ecom.Analytics;

var builder = WebApplication.CreateBuilder(args);
builder.AddAnalytics();

var app = builder.Build();
app.MapAnalytics();
await app.RunAsync();
