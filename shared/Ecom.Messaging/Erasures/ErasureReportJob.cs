using System.Diagnostics;
using Ecom.Storage.Erasure;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Messaging.Erasures;

/// <summary>Reports the progress of erasures that wait for a fraud case or a destination.</summary>
internal sealed class ErasureReportJob(
    ErasureReportStore reports, IErasureDetails details, Leases leases, ILogger<ErasureReportJob> logger)
    : LeasedJob("erasure-reports", TimeSpan.FromSeconds(1), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["open_erasures", .. details.Tables];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var timer = Stopwatch.StartNew();
        await reports.ReportChangesAsync(cancellation);
        Pause(timer.Elapsed * 4);
    }
}
