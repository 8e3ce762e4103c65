using System.Diagnostics;
using System.Text;
using Dapper;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>A slow request can be explained: its trace shows the transaction, or links to it.</summary>
public sealed class GroupTraceTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task Each_request_has_its_transaction_in_its_trace_or_is_linked_with_it()
    {
        using var exported = new ExportedSpans(ingestion.Service.Services);
        var alone = await SendAsync();
        Assert.Contains(exported.Find(alone), IsWrite);

        var traces = await Eventually.ReadAsync(
            SendTogetherAsync, sent => sent.SelectMany(exported.Find).Any(span => span.DisplayName == "write group"));

        var groups = traces.SelectMany(exported.Find).Where(span => span.DisplayName == "write group").ToArray();
        Assert.All(groups, group => Assert.Contains(
            exported.Find(group.TraceId), span => IsWrite(span) && span.ParentSpanId == group.SpanId));
        Assert.Equivalent(
            traces.Where(trace => !exported.Find(trace).Any(IsWrite)).Select(trace => $"{trace}"),
            groups.SelectMany(group => group.Links).Select(link => $"{link.Context.TraceId}"),
            strict: true);

        // Requests accumulate while the first one waits for the table.
        async Task<ActivityTraceId[]> SendTogetherAsync()
        {
            await using var connection = await ingestion.Database.OpenConnectionAsync();
            await using var transaction = await connection.BeginTransactionAsync();
            await connection.ExecuteAsync("lock table events");
            var sending = Task.WhenAll(Enumerable.Range(0, 5).Select(_ => SendAsync()));
            await BlockedSessions.WaitAsync(connection);
            await transaction.CommitAsync();
            var sent = await sending;

            // There is a single writer, so all earlier batches have completed.
            await SendAsync();
            return sent;
        }
    }

    private static bool IsWrite(Activity span) =>
        span.GetTagItem("db.query.text") is string sql && sql.Contains("events", StringComparison.Ordinal);

    private async Task<ActivityTraceId> SendAsync()
    {
        var trace = ActivityTraceId.CreateRandom();
        using var client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        client.DefaultRequestHeaders.Add("X-Api-Key", ServiceHost.GetKey(Scopes.Ingest));
        client.DefaultRequestHeaders.Add("traceparent", ExportedSpans.CreateParent(trace, sampled: true));
        using var body = new StringContent(
            IngestionFixture.Batch([IngestionFixture.View($"traced-{trace}")]), Encoding.UTF8, "application/json");
        using var response = await client.PostAsync(new Uri(ingestion.Service.Address, "/v1/batch"), body);
        response.EnsureSuccessStatusCode();
        return trace;
    }
}
