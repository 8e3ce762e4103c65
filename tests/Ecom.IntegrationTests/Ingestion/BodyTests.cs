using System.IO.Compression;
using System.Text;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Tests bodies that are compressed, truncated, too large or in another encoding.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class BodyTests(IngestionFixture ingestion)
{
    private const string Key = "test-ingest";

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    [InlineData("br")]
    [InlineData("zstd")]
    public async Task A_compressed_body_is_read(string compression)
    {
        var reply = await Batch(IngestionFixture.View(compression), compression).ToAsync(ingestion.Service);

        Assert.Equal("accepted", reply.GetStatus(0));
    }

    [Fact]
    public async Task An_unknown_compression_is_reported()
    {
        var request = Batch(IngestionFixture.View("unknown"), "compress");

        var reply = await request.ToAsync(ingestion.Service);

        Assert.Equal(415, reply.Status);
        Assert.Contains("compress", reply.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(["gzip, br, deflate, zstd"], reply.Headers.GetValues("Accept-Encoding"));
    }

    [Theory]
    [InlineData(Key)]
    [InlineData(null)]
    public async Task A_decompression_bomb_is_rejected_cheaply(string? user)
    {
        var bomb = Bomb(megabytes: 512);
        var request = Batch("", "gzip") with { User = user };
        await request.ToAsync(ingestion.Service, Bomb(megabytes: 2));
        // Other tests allocate in the same process, so use the minimum of several attempts.
        await Eventually.ReadAsync(
            async () =>
            {
                var before = GC.GetTotalAllocatedBytes();
                Assert.Equal(413, (await request.ToAsync(ingestion.Service, bomb)).Status);
                return GC.GetTotalAllocatedBytes() - before;
            },
            allocated => allocated < 16 * 1024 * 1024);
    }

    [Theory]
    [InlineData(Key)]
    [InlineData(null)]
    public async Task A_truncated_compressed_body_is_400(string? user)
    {
        var views = Enumerable.Range(0, 50).Select(i => IngestionFixture.View($"cut-{i}"));
        var request = Batch(string.Join(',', views), "gzip") with { User = user };

        var cut = await request.ToAsync(ingestion.Service, request.Bytes[..^60]);
        var broken = await request.ToAsync(ingestion.Service, Encoding.UTF8.GetBytes(request.Body));

        Assert.Equal((400, 400), (cut.Status, broken.Status));
        Assert.Contains("gzip", broken.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(0, await ingestion.ScalarAsync<int>("select count(*) from events where message_id like 'cut-%'"));
    }

    [Fact]
    public async Task A_byte_order_mark_is_skipped_and_another_encoding_is_reported()
    {
        var request = Batch(IngestionFixture.View("marked"), null);

        var marked = await request.ToAsync(ingestion.Service, [0xEF, 0xBB, 0xBF, .. request.Bytes]);
        var wide = await request.ToAsync(
            ingestion.Service, [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(request.Body)]);

        Assert.Equal("accepted", marked.GetStatus(0));
        Assert.Equal(400, wide.Status);
        Assert.Contains("UTF-16", wide.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static SentRequest Batch(string events, string? compression) =>
        new("/v1/batch", $$"""{"batch":[{{events}}]}""") { User = Key, Compression = compression };

    private static byte[] Bomb(int megabytes)
    {
        using var compressed = new MemoryStream();
        using (var stream = new GZipStream(compressed, CompressionLevel.Fastest))
        {
            var blanks = new byte[1024 * 1024];
            blanks.AsSpan().Fill((byte)' ');
            for (var i = 0; i < megabytes; i++)
            {
                stream.Write(blanks);
            }
        }

        return compressed.ToArray();
    }
}
