using Ecom.Import.Sending;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Undo;
using Ecom.Storage.Audit;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Imports;

/// <summary>Stores imports and changes their states.</summary>
internal sealed class ImportStore(
    NpgsqlDataSource database, UploadCipher cipher, IOptions<IngestionOptions> options, TimeProvider clock)
{
    /// <summary>The maximum number of imports that have files.</summary>
    public const int MaxUnfinished = 20;

    // Deleting gigabytes takes longer than the default timeout.
    private const int DeleteSeconds = 600;

    /// <returns>Null if there are too many unfinished imports.</returns>
    public async Task<Guid?> CreateAsync(NewImport import, string caller, CancellationToken cancellation)
    {
        const string Sql = """
            select pg_advisory_xact_lock(hashtext('imports ' || current_schema()));
            insert into imports (id, state, created_by, created_at, files_expire_at, options)
            select @id, 'uploading', @caller, @now, @expiry, @json::json
            where (select count(files_expire_at) from imports) < @MaxUnfinished
            """;
        const string Files = """
            insert into import_files (import_id, number, name, size, modified_at)
            values (@id, @number, @Name, @Size, @at)
            """;

        var now = clock.GetUtcNow();
        var (id, expiry) = (Guid.CreateVersion7(now), now.AddHours(options.Value.KeepUploadsHours));
        var json = ImportRow.ToJson(import.Options ?? new());
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, new { id, caller, now, expiry, json, MaxUnfinished }, cancellation) < 1)
        {
            return null;
        }

        var files = import.Files.Select((file, number) =>
            new { id, number, file.Name, file.Size, at = file.ModifiedAt?.ToUniversalTime() ?? now });
        await connection.ExecuteAsync(Files, files, cancellation);
        var after = new { Files = import.Files.Count, Bytes = import.Files.Sum(file => file.Size) };
        await connection.AuditAsync($"import:{id}", null, after, cancellation);
        await connection.CommitAsync(cancellation);
        return id;
    }

    /// <summary>Finds an import. If an owner is given, the imports of others are not found.</summary>
    public Task<ImportRow?> FindAsync(Guid id, string? owner, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<ImportRow>(
            $"{ImportRow.Select} where id = @id and created_by = coalesce(@owner, created_by)",
            new { id, owner },
            cancellation);

    public async Task<(List<ImportRow> Rows, long Total)> ListAsync(
        string? owner, int offset, int limit, CancellationToken cancellation)
    {
        const string Own = "where created_by = coalesce(@owner, created_by)";
        const string Sql = $"{ImportRow.Select} {Own} order by id desc offset @offset limit @limit";

        var page = new { owner, offset, limit };
        return (await database.QueryAsync<ImportRow>(Sql, page, cancellation),
            await database.ExecuteScalarAsync<long>($"select count(*) from imports {Own}", page, cancellation));
    }

    /// <summary>Queues an import for a preview or a run, unless it is running or has ended.</summary>
    public async Task QueueAsync(
        ImportRow import, ImportOptions? changed, ImportStart? start, CancellationToken cancellation)
    {
        const string Sql = """
            update imports
            set state = @state, revision = revision + 1, attempts = 0, queued_at = @now, error = null,
                options = coalesce(@json::json, options), train = @train, save_mappings = @save,
                has_journal = has_journal or (@state = 'importing' and progress is null),
                progress = case when @state = 'importing' then progress end
            where id = @Id and state <> 'importing' and files_expire_at is not null
            """;

        var state = start is null ? ImportStates.Reading : ImportStates.Importing;
        var (train, save) = (start?.Train ?? false, start?.SaveMappings ?? false);
        var values = new { import.Id, state, now = clock.GetUtcNow(), json = ImportRow.ToJson(changed), train, save };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, values, cancellation) == 1)
        {
            await connection.AuditAsync($"import:{import.Id}", new { import.State }, new { state }, cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    /// <summary>Queues the undoing of an import. Returns false if another request has changed it.</summary>
    public async Task<bool> QueueUndoAsync(ImportRow import, CancellationToken cancellation)
    {
        const string Sql = """
            update imports set state = 'undoing', revision = revision + 1, queued_at = @now, error = null,
                attempts = 0, undo = coalesce(undo, '{}')
            where id = @Id and revision = @Revision
            """;

        // The mapping may be what was wrong, and events that wait for an exchange rate must not arrive later.
        const string Forget = """
            delete from import_mappings where import_id = @Id;
            delete from rejections
            where waits_for is not null and replayed_at is null and discarded_at is null
                and parsed::json ->> 'ImportId' = @Id::text
            """;
        var values = new { import.Id, import.Revision, now = clock.GetUtcNow() };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, values, cancellation) == 0)
        {
            return false;
        }

        await connection.ExecuteAsync(Forget, values, cancellation, DeleteSeconds);
        await DeleteFilesAsync(connection, [import.Id], cancellation);
        await connection.AuditAsync(
            $"import:{import.Id}", new { import.State }, new { State = ImportStates.Undoing }, cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Returns the import that has waited longest for the job.</summary>
    public Task<ImportRow?> FindNextAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<ImportRow>(
            $"{ImportRow.Select} where state in ('reading', 'importing', 'undoing') order by queued_at limit 1",
            null,
            cancellation);

    /// <summary>Counts an attempt, and returns the number of attempts since the import last made progress.</summary>
    public Task<int> CountAttemptAsync(ImportRow import, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<int>(
            "update imports set attempts = attempts + 1 where id = @Id returning attempts",
            new { import.Id },
            cancellation);

    /// <exception cref="OperationCanceledException">The import was cancelled or deleted.</exception>
    public async Task SaveProgressAsync(ImportRow import, ImportProgress progress, CancellationToken cancellation)
    {
        const string Sql = """
            update imports set progress = @json::json, attempts = 0 where id = @Id and revision = @Revision
            """;

        var json = ImportRow.ToJson(progress);
        if (await database.ExecuteAsync(Sql, new { import.Id, import.Revision, json }, cancellation) == 0)
        {
            throw new OperationCanceledException();
        }
    }

    /// <summary>Stores data from an import's files in a transaction that no cancellation or erasure overlaps.</summary>
    /// <exception cref="OperationCanceledException">A request has changed the import.</exception>
    public async Task WhileCurrentAsync(
        ImportRow import, Func<NpgsqlConnection, Task> write, CancellationToken cancellation)
    {
        const string Sql = "select true from imports where id = @Id and revision = @Revision for share";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        if (!await connection.ExecuteScalarAsync<bool>(Sql, new { import.Id, import.Revision }, cancellation))
        {
            throw new OperationCanceledException();
        }

        await write(connection);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Stores the job's result, unless a request has changed the import in the meantime.</summary>
    public async Task FinishAsync(ImportRow import, ImportOutcome outcome, CancellationToken cancellation)
    {
        const string Sql = """
            update imports set state = @State, preview = @preview, report = @report::json, error = @error
            where id = @Id and revision = @Revision
            """;

        var preview = outcome.Preview is null ? null : cipher.EncryptJson(outcome.Preview);
        var (report, error) = (ImportRow.ToJson(outcome.Report), outcome.Error?.Replace('\0', ' '));
        var values = new { import.Id, import.Revision, outcome.State, preview, report, error };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, values, cancellation) == 1 && outcome.State == ImportStates.Completed)
        {
            await DeleteFilesAsync(connection, [import.Id], cancellation);
            await connection.ExecuteAsync(
                import.Train ? HistoryEndStore.FinishAndTrain : OpenHistoryStore.Finish, null, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    public async Task CancelAsync(ImportRow import, string caller, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await CancelAsync(connection, [import.Id], $"The import was cancelled by {caller}.", cancellation);
        await connection.AuditAsync(
            $"import:{import.Id}", new { import.State }, new { State = ImportStates.Cancelled }, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Cancels unfinished imports and deletes their files, in the open transaction.</summary>
    public static async Task CancelAsync(
        NpgsqlConnection connection, Guid[] ids, string reason, CancellationToken cancellation)
    {
        const string Sql = """
            update imports set state = 'cancelled', revision = revision + 1, error = @reason, report = null
            where id = any(@ids) and files_expire_at is not null
            returning id
            """;

        ids = [.. await connection.QueryAsync<Guid>(Sql, new { ids, reason }, cancellation)];
        await DeleteFilesAsync(connection, ids, cancellation);
        await connection.ExecuteAsync(
            "delete from import_rejections where import_id = any(@ids)", new { ids }, cancellation, DeleteSeconds);
    }

    public async Task DeleteAsync(ImportRow import, CancellationToken cancellation)
    {
        const string Sql = $"delete from imports where id = @Id; {JournalStore.Prune}";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(Sql, new { import.Id }, cancellation, DeleteSeconds);
        await connection.AuditAsync($"import:{import.Id}", new { import.State }, null, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Deletes expired files, and old imports with their rejected rows.</summary>
    public async Task PruneAsync(CancellationToken cancellation)
    {
        const string Expired =
            "select id from imports where files_expire_at <= @now and state <> 'importing' for update";
        const string Old =
            "delete from imports where created_at < @before and files_expire_at is null and state <> 'undoing'";

        var now = clock.GetUtcNow();
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var expired = await connection.QueryAsync<Guid>(Expired, new { now }, cancellation);
        await CancelAsync(connection, [.. expired], "The files have expired. Upload them again.", cancellation);
        var before = now.AddDays(-options.Value.KeepImportsDays);
        if (await connection.ExecuteAsync(Old, new { before }, cancellation, DeleteSeconds) > 0)
        {
            await connection.ExecuteAsync(JournalStore.Prune, null, cancellation, DeleteSeconds);
        }

        await connection.CommitAsync(cancellation);
    }

    private static Task<int> DeleteFilesAsync(NpgsqlConnection connection, Guid[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            update imports set files_expire_at = null, preview = null where id = any(@ids);
            delete from import_chunks where import_id = any(@ids);
            delete from import_people where import_id = any(@ids);
            """;

        return connection.ExecuteAsync(Sql, new { ids }, cancellation, DeleteSeconds);
    }
}
