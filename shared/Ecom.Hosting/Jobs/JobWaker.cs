using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.Hosting.Jobs;

/// <summary>Tells the jobs of this process about changes.</summary>
public sealed class JobWaker(IServiceProvider services)
{
    private readonly Lazy<Job[]> _jobs = new(() => [.. services.GetServices<IHostedService>().OfType<Job>()]);

    /// <summary>Raised when this process may have written something, so that it is looked for at once.</summary>
    public event Action? Written;

    /// <summary>Reports that a request or a message has been handled.</summary>
    public void NotifyWritten() => Written?.Invoke();

    /// <summary>Wakes the jobs that watch one of the tables.</summary>
    public void Wake(IReadOnlySet<string> tables) => Wake(job => job.Tables.Any(tables.Contains));

    /// <summary>Wakes every job that waits for changes, after one that may concern them all.</summary>
    public void WakeAll() => Wake(job => job.Tables is not []);

    private void Wake(Func<Job, bool> isConcerned)
    {
        foreach (var job in _jobs.Value.Where(isConcerned))
        {
            job.RunAgain();
        }
    }
}
