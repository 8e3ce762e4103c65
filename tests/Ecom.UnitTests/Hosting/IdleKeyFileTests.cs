using System.Security.Cryptography;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Hosting;

/// <summary>While its job sleeps, the key file is read by the first request after a pause.</summary>
public sealed class IdleKeyFileTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("""{"keys": []}""", false)]
    [InlineData("{", true)]
    public void A_removed_key_is_refused_and_a_broken_file_changes_nothing(string changed, bool isAccepted)
    {
        var hash = Convert.ToHexString(SHA256.HashData("shop"u8));
        File.WriteAllText(_path, $$"""{"keys": [{"client": "shop", "sha256": "{{hash}}", "scopes": ["read"]}]}""");
        var (clock, options) = (new FakeTimeProvider(), Options.Create(new ApiKeyOptions { Path = _path }));
        using var keys = new ApiKeys(options, clock, NullLogger<ApiKeys>.Instance);
        Assert.NotNull(keys.Find("shop"));

        File.WriteAllText(_path, changed);
        clock.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(isAccepted, keys.Find("shop") is not null);
    }
}
