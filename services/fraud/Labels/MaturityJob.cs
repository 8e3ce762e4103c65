using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Labels;

/// <summary>Labels undisputed payments as genuine once they are old enough.</summary>
internal sealed class MaturityJob(
    LabelStore labels, IOptions<FraudOptions> options, Leases leases, ILogger<MaturityJob> logger)
    : LeasedJob("label maturity", TimeSpan.FromMinutes(1), leases, logger)
{
    private const int BatchSize = 1000;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await labels.MatureAsync(options.Value.LabelMaturity, BatchSize, cancellation) == BatchSize)
        {
        }
    }
}
