using Ecom.Import.Events;
using Ecom.Import.Sending;

namespace Ecom.Cli.Import;

/// <summary>Imports local files through <c>/v1/imports</c>.</summary>
internal sealed class ImportClient(IngestionGateway gateway)
{
    private const int ChunkBytes = 4 * 1024 * 1024;
    private const int PageSize = 10_000;
    private static readonly TimeSpan _pollInterval = TimeSpan.FromMilliseconds(250);

    public Task<ImportStatus> CreateAsync(
        IReadOnlyList<string> paths, ImportOptions options, CancellationToken cancellation)
    {
        var files = paths.Select(path =>
        {
            // The handle describes the target of a symbolic link.
            using var file = File.OpenHandle(path);
            var (size, modifiedAt) = (RandomAccess.GetLength(file), File.GetLastWriteTimeUtc(file));
            return new { name = Path.GetFileName(path), size, modifiedAt };
        }).ToArray();
        return gateway.SendAsync<ImportStatus>(
            HttpMethod.Post, "v1/imports", () => JsonContent.Create(new { files, options }), cancellation);
    }

    /// <summary>Uploads the bytes that ingestion does not have yet.</summary>
    public async Task UploadAsync(ImportStatus import,
        IReadOnlyList<string> paths, Action<string, int, int> progress, CancellationToken cancellation)
    {
        foreach (var (number, file) in import.Files.Index())
        {
            await UploadAsync($"v1/imports/{import.Id}/files/{number}", paths[number], file, progress, cancellation);
        }
    }

    /// <summary>Uploads what is missing, starts the import unless it is running, and waits for its result.</summary>
    /// <param name="import">A new or interrupted import.</param>
    /// <param name="paths">Its files.</param>
    /// <param name="train">Whether the first models are trained afterwards.</param>
    /// <param name="progress">Receives the stage, the amount that is done and the total.</param>
    /// <param name="cancellation">Stops uploading or waiting. An import that has started continues.</param>
    /// <exception cref="SetupException">Ingestion rejects a request, or the import does not complete.</exception>
    public async Task<ImportReport> RunAsync(ImportStatus import, IReadOnlyList<string> paths, bool train,
        Action<string, int, int> progress, CancellationToken cancellation)
    {
        var path = $"v1/imports/{import.Id}";
        await UploadAsync(import, paths, progress, cancellation);
        import = await gateway.SendAsync<ImportStatus>(
            HttpMethod.Post, $"{path}/start", () => JsonContent.Create(new { train }), cancellation);
        while (import.State == ImportStates.Importing)
        {
            await Task.Delay(_pollInterval, cancellation);
            var before = import.ProcessedEvents;
            import = await gateway.SendAsync<ImportStatus>(HttpMethod.Get, path, () => null, cancellation);
            if (before == 0 || import.ProcessedEvents != before)
            {
                var stage = import.TotalEvents == 0 ? "Reading the files and storing products" : "Storing events";
                progress(stage, import.ProcessedEvents, import.TotalEvents);
            }
        }

        // Only ingestion knows the stored orders, so it may ask more than the command did. An answer starts anew.
        if (import is { State: ImportStates.NeedsInput, Preview.Questions: var questions })
        {
            await gateway.SendAsync<object?>(HttpMethod.Post, $"{path}/cancel", () => null, cancellation);
            var message = string.Join('\n', questions.Select(question => question.Describe()));
            throw new SetupException(message) { Prompts = questions };
        }

        return import.State == ImportStates.Completed ? import.Report! : throw new SetupException(import.Error!);
    }

    /// <summary>Undoes an import, and waits until ingestion has published all corrections.</summary>
    /// <exception cref="SetupException">Ingestion rejects the request.</exception>
    public async Task<UndoResult> UndoAsync(Guid id, CancellationToken cancellation)
    {
        var path = $"v1/imports/{id}";
        var import = await gateway.SendAsync<ImportStatus>(HttpMethod.Post, $"{path}/undo", () => null, cancellation);
        while (import.State == ImportStates.Undoing)
        {
            await Task.Delay(_pollInterval, cancellation);
            import = await gateway.SendAsync<ImportStatus>(HttpMethod.Get, path, () => null, cancellation);
        }

        return import.State == ImportStates.Undone ? import.Undo! : throw new SetupException(import.Error!);
    }

    /// <summary>Returns the rejected rows of an import, with their reasons.</summary>
    public async Task<IReadOnlyList<(SourceRow Row, string Reason)>> ListRejectedAsync(
        Guid id, CancellationToken cancellation)
    {
        var rows = new List<(SourceRow, string)>();
        RejectedRow[] page;
        do
        {
            var path = $"v1/imports/{id}/rejected?limit={PageSize}&cursor={rows.Count}";
            page = await gateway.SendAsync<RejectedRow[]>(HttpMethod.Get, path, () => null, cancellation);
            rows.AddRange(page.Select(row => (new SourceRow(row.Table, row.Line), row.Reason)));
        }
        while (page.Length == PageSize);

        return rows;
    }

    private async Task UploadAsync(
        string route, string path, UploadedFile file, Action<string, int, int> progress, CancellationToken cancellation)
    {
        using var content = File.OpenHandle(path);
        var chunk = new byte[Math.Min(ChunkBytes, file.Size)];
        while (file.Received < file.Size)
        {
            var length = await RandomAccess.ReadAsync(content, chunk, file.Received, cancellation);
            if (RandomAccess.GetLength(content) != file.Size)
            {
                throw new SetupException($"{path} changed during the upload. Run the command again.");
            }

            file = await gateway.SendAsync<UploadedFile>(HttpMethod.Put, $"{route}?offset={file.Received}",
                () => new ByteArrayContent(chunk, 0, length), cancellation);
            progress("Uploading (kB)", (int)(file.Received / 1_000), (int)(file.Size / 1_000));
        }
    }
}
