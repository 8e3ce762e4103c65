using Ecom.Fraud;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;

if (args is [ReplayProcess.Command, .. var files])
{
    return await ReplayProcess.RunAsync(files.FirstOrDefault());
}

var builder = WebApplication.CreateBuilder(args);
builder.AddFraud();

var app = builder.Build();
app.MapFraud();
app.WarmUpAtStart("/health/live", AssessmentWarmUp.RunAsync);
return await app.RunOrMigrateAsync(args);
