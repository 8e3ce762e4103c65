using System.Globalization;
using Ecom.Storage.Postgres;
using Ecom.Training;
using Ecom.Training.Runs;

// The service starts itself as a child process for its runs, so that a run can be killed and its memory released.
if (args is ["train", ..])
{
    CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
    return await TrainingChild.RunAsync();
}

if (args is [TorchCheck.Command])
{
    return TorchCheck.Run();
}

var builder = WebApplication.CreateBuilder(args);
builder.AddTraining();
var app = builder.Build();
app.MapTraining();
return await app.RunOrMigrateAsync(args);
