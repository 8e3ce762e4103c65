using Ecom.Hosting.Jobs;

namespace Ecom.Recommendation.CustomerTokens;

/// <summary>Caches the secret of customer tokens in each replica.</summary>
internal sealed class CurrentTokenSecret(TokenSecretStore store, ILogger<CurrentTokenSecret> logger)
    : PollingCache("the secret of customer tokens", TimeSpan.FromSeconds(5), logger)
{
    // Without it, a slow poll could bring back a secret that was just replaced.
    private readonly SemaphoreSlim _refreshing = new(1);
    private volatile TokenSecret? _now;

    public override IReadOnlyList<string> Tables => ["customer_token_secret"];

    /// <summary>Null until an administrator creates a secret.</summary>
    public TokenSecret? Now => _now;

    public async Task ReloadAsync(CancellationToken cancellation)
    {
        await _refreshing.WaitAsync(cancellation);
        try
        {
            _now = await store.FindAsync(cancellation);
        }
        finally
        {
            _refreshing.Release();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        _refreshing.Dispose();
    }

    protected override Task RefreshAsync(CancellationToken cancellation) => ReloadAsync(cancellation);
}
