using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.Hosting.Jobs;

/// <summary>Tells the jobs of this process about changes, and knows whether the process is idle.</summary>
public sealed class JobWaker
{
    private readonly Lazy<Job[]> _jobs;
    private long _activeAtMs = Environment.TickCount64;
    private TaskCompletionSource? _activation;

    /// <summary>Finds the jobs among the hosted services when they are first needed.</summary>
    public JobWaker(IServiceProvider services) => _jobs = new(() =>
    {
        Job[] jobs = [.. services.GetServices<IHostedService>().OfType<Job>()];
        Array.ForEach(jobs, job => job.Waker = this);
        return jobs;
    });

    /// <summary>Raised when this process may have written something, so that it is looked for at once.</summary>
    public event Action? Written;

    /// <summary>Whether nothing has been reported for a minute. Most jobs then sleep.</summary>
    public bool IsIdle => Environment.TickCount64 - Volatile.Read(ref _activeAtMs) >= IdleAfter.TotalMilliseconds;

    /// <summary>Whether a job is in the middle of long work.</summary>
    public bool HasBusyJob => Array.Exists(_jobs.Value, job => job.IsBusy);

    internal TimeSpan IdleAfter { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Completes when work is next reported. Read it before <see cref="IsIdle"/>.</summary>
    internal Task Activation
    {
        get
        {
            var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return (Interlocked.CompareExchange(ref _activation, next, null) ?? next).Task;
        }
    }

    /// <summary>Reports work, which keeps the process from being idle.</summary>
    public void NotifyActive()
    {
        var wasIdle = IsIdle;
        MarkActive();
        if (wasIdle)
        {
            Written?.Invoke();
        }
    }

    /// <summary>Reports that a request or a message has been handled.</summary>
    public void NotifyWritten()
    {
        MarkActive();
        Written?.Invoke();
    }

    /// <summary>Wakes the jobs that watch one of the tables.</summary>
    /// <remarks>The others sleep on. Otherwise a job that writes every minute would keep the process awake.</remarks>
    public void Wake(IReadOnlySet<string> tables) => Wake(job => job.Tables.Any(tables.Contains));

    /// <summary>Wakes every job that waits for changes, after one that may concern them all.</summary>
    public void WakeAll()
    {
        NotifyActive();
        Wake(job => job.Tables is not []);
    }

    private void MarkActive()
    {
        Volatile.Write(ref _activeAtMs, Environment.TickCount64);
        Interlocked.Exchange(ref _activation, null)?.SetResult();
    }

    private void Wake(Func<Job, bool> isConcerned)
    {
        foreach (var job in _jobs.Value.Where(isConcerned))
        {
            job.RunAgain();
        }
    }
}
