using Ecom.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Replay;
using Ecom.ServiceDefaults.Http;

if (args is [ReplayProcess.Command, .. var files])
{
    return await ReplayProcess.RunAsync(files.FirstOrDefault());
}

var builder = WebApplication.CreateBuilder(args);
builder.AddFraud();

var app = builder.Build();
app.MapFraud();
app.WarmUpAtStart("/health/live", Rehearsal.RunAsync);
await app.RunAsync();
return 0;
