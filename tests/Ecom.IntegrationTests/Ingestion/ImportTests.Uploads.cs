using System.IO.Compression;
using System.Net.Sockets;
using System.Text;
using Ecom.Import.Sending;
using Ecom.Ingestion.Imports;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

// Limits, interruptions, access, retention and erasure of uploads.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("""{"files":[{"name":"a.csv","size":10000000001}]}""", 413, "at most 10,000,000,000")]
    [InlineData("""{"files":[{"name":"a.csv","size":0}]}""", 400, "a.csv is empty")]
    [InlineData("""{"files":[{"name":"","size":1}]}""", 400, "needs a name")]
    [InlineData("""{"files":[{"name":"a","size":1}],"options":{"timeZone":"Mars"}}""", 400, "not a time zone")]
    [InlineData("""{"files":[{"name":"a","size":1}],"options":{"zone":"UTC"}}""", 400, "not a known field")]
    [InlineData("""{"files":[{"name":"a","size":1}],"options":{"mappings":[null]}}""", 400, "mappings")]
    public Task An_invalid_import_is_refused_before_its_upload(string json, int status, string explanation) =>
        AssertRefusedAsync(
            status, explanation, _api.Http.PostAsync("/v1/imports", new StringContent(json, null, "application/json")));

    [Fact]
    public async Task An_upload_whose_connection_breaks_continues_on_another_replica()
    {
        const int Chunk = UploadStore.ChunkBytes;
        var bytes = Encoding.UTF8.GetBytes(ImportApi.Orders(_id, 1_000)
            .Replace("price\n", "price,Note\n", StringComparison.Ordinal)
            .Replace(".00\n", $".00,{new string('x', 2_500)}\n", StringComparison.Ordinal));
        var id = await _api.CreateAsync(bytes.Length);
        using (var socket = new TcpClient("127.0.0.1", ingestion.Service.Address.Port))
        {
            await socket.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"PUT /v1/imports/{id}/files/0 HTTP/1.1\r\n"
                + $"Host: a\r\nX-Api-Key: {ServiceHost.GetKey("ingest")}\r\nContent-Length: {bytes.Length}\r\n\r\n"));
            await socket.GetStream().WriteAsync(bytes.AsMemory(0, Chunk + 500));
            await Eventually.ReadAsync(() => _api.GetAsync(id), import => import.Files[0].Received == Chunk);
        }

        await AssertRefusedAsync(409, "shop.csv is incomplete", _api.Http.PostAsync($"/v1/imports/{id}/start", null));
        await AssertRefusedAsync(409, $"at offset {Chunk}", _api.PutAsync(id, [1], Chunk + 1));
        await AssertRefusedAsync(413, "that were declared", _api.PutAsync(id, bytes, 1));
        await using var replica = await ingestion.StartReplicaAsync();
        using var other = new ImportApi(replica);
        (await other.PutAsync(id, bytes[(Chunk - 7)..], Chunk - 7)).EnsureSuccessStatusCode();
        var report = (await _api.PreviewAsync(id)).Report!;

        Assert.Equal((1_000, 5_000m, 0), (report.Sales, report.Revenue, report.Rejected));
        Assert.Equal(0, await CountAsync("select count(*) from import_chunks where position('MUG,1' in content) > 0"));
    }

    [Fact]
    public async Task An_import_resumes_after_a_restart_and_deletes_its_files()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var source = Npgsql.NpgsqlDataSource.Create(database.ConnectionString);
        var first = await ingestion.StartOnAsync(database);
        using var before = new ImportApi(first);
        var id = await before.UploadAsync(ImportApi.Orders(_id, 600) + "bad,2026-03-01,k,MUG,1,five\n");
        await using var connection = await source.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync($"insert into orders (order_id) values ('{_id}-1')", null, default);
        await before.PostAsync($"/{id}/start");
        const string IsBlocked = """
            select exists (
                select from pg_stat_activity
                where datname = current_database() and wait_event = 'transactionid' and query ~ 'into orders')
            """;
        await Eventually.BeTrueAsync(() => source.ExecuteScalarAsync<bool>(IsBlocked, null, default));
        var stopped = first.Services.GetRequiredService<ImportJob>().StopAsync(default);
        await transaction.RollbackAsync();
        await stopped;
        await first.DisposeAsync();

        await using var second = await ingestion.StartOnAsync(database);
        using var after = new ImportApi(second);
        var report = (await after.WaitAsync(id)).Report!;

        Assert.Equal(0, report.Tally.DuplicateEvents);
        Assert.Equal((1, 600, 1), (report.ResumedBatches, report.Tally.AcceptedEvents, report.Rejected));
        Assert.Equal(0, await source.ExecuteScalarAsync<int>("select count(*) from import_chunks", null, default));
    }

    [Fact]
    public async Task An_unreadable_file_fails_with_its_reason_and_the_next_import_runs()
    {
        using var zip = new MemoryStream();
        using (var archive = new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true))
        {
            await archive.CreateEntryFromFileAsync(Write("a.csv", ImportApi.Orders(_id, 2)), "a.csv");
        }

        var next = await _api.CreateAsync(zip.Length);
        await _api.PutAsync(next, zip.ToArray());

        var failed = await _api.RunAsync(await _api.UploadAsync("%PDF-1.7"));

        Assert.Equal(ImportStates.Failed, failed.State);
        Assert.StartsWith("shop.csv is a PDF document", failed.Error, StringComparison.Ordinal);
        Assert.Equal(2, (await _api.RunAsync(next)).Report!.Tally.AcceptedEvents);
    }

    [Fact]
    public async Task Limits_apply_to_unpacked_files_and_to_unfinished_imports()
    {
        await using var service = await ingestion.StartOnAsync(
            await ingestion.CreateDatabaseAsync(), null, ("Ingestion:MaxImportBytes", "5000"));
        using var api = new ImportApi(service);
        using var packed = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            await gzip.WriteAsync(Encoding.UTF8.GetBytes(ImportApi.Orders(_id, 100)));
        }

        var id = await api.CreateAsync(packed.Length);
        await api.PutAsync(id, packed.ToArray());
        await Task.WhenAll(Enumerable.Range(1, ImportStore.MaxUnfinished - 1).Select(size => api.CreateAsync(size)));

        Assert.Equal("shop.csv unpacks to more than 5,000 bytes. Split the export.", (await api.RunAsync(id)).Error);
        await AssertRefusedAsync(409, "20 imports are unfinished", api.Http.PostAsJsonAsync(
            "/v1/imports", new { files = new[] { new { name = "a.csv", size = 1 } } }));
    }

    [Fact]
    public async Task A_key_for_sending_events_sees_only_its_own_imports()
    {
        using var ops = new ImportApi(ingestion.Service, "system");
        using var page = new ImportApi(ingestion.Service, "collect");
        var id = (await ops.RunAsync(await ops.UploadAsync(ImportApi.Orders(_id, 1)))).Id;

        await AssertRefusedAsync(404, "No such", _api.Http.GetAsync($"/v1/imports/{id}/rejected.csv"));
        await AssertRefusedAsync(404, "No such", _api.Http.DeleteAsync($"/v1/imports/{id}"));
        await AssertRefusedAsync(403, "scope", page.Http.GetAsync("/v1/imports"));
        Assert.DoesNotContain((await _api.Http.GetFromJsonAsync<ImportStatus[]>("/v1/imports"))!, one => one.Id == id);
    }

    [Fact]
    public async Task Only_the_uploader_downloads_rejected_rows_without_the_scope_contacts()
    {
        using var ops = new ImportApi(ingestion.Service, "system");
        using var admin = new ImportApi(ingestion.Service, "admin");
        var id = (await _api.RunAsync(await _api.UploadAsync(ImportApi.Orders(_id, 1)))).Id;
        var path = $"/v1/imports/{id}/rejected.csv";

        await AssertRefusedAsync(403, "contacts", ops.Http.GetAsync(path));
        Assert.NotEmpty(await admin.Http.GetStringAsync(path));
        Assert.NotEmpty(await _api.Http.GetStringAsync(path));
    }

    [Fact]
    public async Task Files_expire_after_a_day_and_records_after_30()
    {
        var id = await _api.UploadAsync(ImportApi.Orders(_id, 1));
        var chunks = $"select count(*) from import_chunks where import_id = '{id}'";

        await AgeAsync(id, "23 hours");
        Assert.Equal(1, await CountAsync(chunks));
        await AgeAsync(id, "2 hours");
        Assert.Equal(0, await CountAsync(chunks));
        await AssertRefusedAsync(409, "have expired", _api.Http.PostAsync($"/v1/imports/{id}/start", null));
        await AgeAsync(id, "30 days");
        await AssertRefusedAsync(404, "No such", _api.Http.GetAsync($"/v1/imports/{id}"));
    }

    [Fact]
    public async Task Export_and_erasure_cover_rejected_rows_and_waiting_files()
    {
        var email = $"{_id}@shop.example";
        var faulty = $"{ImportApi.Orders($"{_id}-good", 40)}{_id}-1,2026-03-01,{email},MUG,1,five\n"
            + $"{_id}-2,2026-03-01,other,MUG,1,six\n";
        await _api.Http.PostAsJsonAsync("/v1/identify", new { userId = _id, traits = new { email } });
        var done = await _api.RunAsync(await _api.UploadAsync(faulty));
        var waiting = await _api.PreviewAsync(await _api.UploadAsync(
            $"{ImportApi.Orders(_id, 2)}{_id}-3,2026-03-01,{_id},MUG,1,7.00\n"));
        var unrelated = await _api.PreviewAsync(await _api.UploadAsync(ImportApi.Orders(_id, 1)));
        var unread = await _api.UploadAsync(faulty);

        var export = await ingestion.GetAsync($"/v1/customers/{_id}/export", "privacy");
        await ingestion.SendAsync($"/v1/customers/{_id}/erase", "", "privacy");
        var again = await _api.RunAsync(await _api.UploadAsync(faulty));
        await AgeAsync(unread, "61 minutes");

        Assert.Equal(["7.00", "five"], export.GetProperty("uploadedRows").EnumerateArray()
            .Select(row => row.GetProperty("cells").GetProperty("Unit price").GetString()));
        foreach (var import in new[] { done, again })
        {
            var csv = await _api.Http.GetStringAsync($"/v1/imports/{import.Id}/rejected.csv");
            Assert.Equal(["Customer ID", "other"], csv.Trim().Split('\n').Select(line => line.Split(',')[2]));
        }

        Assert.Equal(0, await CountAsync(
            $"select count(*) from import_chunks where import_id in ('{waiting.Id}', '{unread}')"));
        Assert.Null((await _api.GetAsync(waiting.Id)).Preview);
        Assert.Equal(ImportStates.Ready, (await _api.GetAsync(unrelated.Id)).State);
    }

    [Fact]
    public async Task Of_an_erased_customers_orders_only_the_later_one_counts_without_them()
    {
        var (buyer, now) = ($"{Guid.NewGuid()}", DateTimeOffset.UtcNow);
        await ingestion.SendAsync($"/v1/customers/{buyer}/erase", "", "privacy");
        await ingestion.ColumnAsync("""
            update erased_ids set erased_at = erased_at - interval '1 day'
            where requested_at = (select max(requested_at) from erased_ids) returning ''
            """);

        await _api.RunAsync(await _api.UploadAsync(
            $"{Header}{_id}-1,{now.AddDays(-2):s}Z,{buyer},MUG,1,5\n{_id}-2,{now.AddHours(-1):s}Z,{buyer},MUG,1,5\n"));

        Assert.Equal(
            [$"{_id}-2"],
            await ingestion.ColumnAsync($"select subject from events where kind = 'OrderPlaced' and body ~ '{_id}'"));
        Assert.Equal(0, await CountAsync($"select count(*) from events e where e::text ~ '{buyer}'"));
    }

    private async Task AgeAsync(Guid id, string age)
    {
        const string Sql = """
            update imports set created_at = created_at - @age::interval,
                files_expire_at = files_expire_at - @age::interval
            where id = @id
            """;

        await ingestion.Database.ExecuteAsync(Sql, new { id, age }, default);
        await ingestion.Service.Services.GetRequiredService<ImportStore>().PruneAsync(default);
    }
}
