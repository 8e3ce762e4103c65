namespace Ecom.Hosting.Health;

/// <summary>A hosted service whose failures appear in the health check <c>jobs</c>.</summary>
public interface IMonitoredJob
{
    /// <summary>A sentence that says what is failing, without the cause; null while the job works.</summary>
    string? Failure { get; }
}
