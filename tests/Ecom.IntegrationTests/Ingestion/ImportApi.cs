using System.Text;
using Ecom.Import.Sending;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Calls <c>/v1/imports</c> with the key of one scope.</summary>
internal sealed class ImportApi(ServiceHost service, string scope = "ingest") : IDisposable
{
    public const string Header = "Order,Date,Customer ID,SKU,Quantity,Unit price\n";

    public HttpClient Http { get; } = service.CreateClient(scope);

    /// <summary>Returns a file with one order in each row.</summary>
    public static string Orders(string prefix, int count) => Header + string.Concat(
        Enumerable.Range(1, count).Select(i => $"{prefix}-{i},2026-03-01,{prefix}-buyer,MUG,1,5.00\n"));

    public async Task<Guid> CreateAsync(long size) =>
        (await PostAsync("", new { files = new[] { new { name = "shop.csv", size } } })).Id;

    public Task<HttpResponseMessage> PutAsync(Guid id, byte[] bytes, long offset = 0) =>
        Http.PutAsync($"/v1/imports/{id}/files/0?offset={offset}", new ByteArrayContent(bytes));

    public async Task<Guid> UploadAsync(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var id = await CreateAsync(bytes.Length);
        (await PutAsync(id, bytes)).EnsureSuccessStatusCode();
        return id;
    }

    public async Task<ImportStatus> PreviewAsync(Guid id, object? options = null) =>
        await WaitAsync((await PostAsync($"/{id}/preview", options)).Id);

    public async Task<ImportStatus> RunAsync(Guid id) =>
        await WaitAsync((await PostAsync($"/{id}/start", new { train = false })).Id);

    public async Task<ImportReport> ImportAsync(string text)
    {
        var import = await RunAsync(await UploadAsync(text));
        Assert.Equal((ImportStates.Completed, null), (import.State, import.Error));
        return import.Report!;
    }

    public async Task<ImportStatus> GetAsync(Guid id) =>
        (await Http.GetFromJsonAsync<ImportStatus>($"/v1/imports/{id}"))!;

    public Task<ImportStatus> WaitAsync(Guid id) => Eventually.ReadAsync(
        () => GetAsync(id),
        import => import.State is not (ImportStates.Reading or ImportStates.Importing or ImportStates.Undoing));

    public async Task<UndoResult> UndoAsync(Guid? id) => (await WaitAsync((await PostAsync($"/{id}/undo")).Id)).Undo!;

    public async Task<ImportStatus> PostAsync(string path, object? body = null)
    {
        using var response = await Http.PostAsync($"/v1/imports{path}", body is null ? null : JsonContent.Create(body));
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<ImportStatus>())!;
    }

    public void Dispose() => Http.Dispose();
}
