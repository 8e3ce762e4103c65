using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Import;
using Ecom.Import.Sending;
using Ecom.Ingestion.Events;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Imports;

/// <summary>Maps the endpoints that upload, preview and run imports.</summary>
internal static class ImportEndpoints
{
    private const int MaxFiles = 1_000;
    private const int MaxNameLength = 255;
    private const int MaxRejectedPage = 10_000;

    private static ProblemHttpResult NotFound => ApiErrors.NotListed("import", "/v1/imports");

    public static void MapImports(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/imports").WithTags("Imports")
            .RequireScope(Scopes.Ingest, Scopes.Ops, Scopes.System);
        group.MapPost("/", CreateImport).Audited()
            .WithBodyLimit(BodyLimits.MiB).ProducesErrors(409, 413)
            .WithSummary("Creates an import.")
            .WithDescription("Upload each of its files next. Files over the size limit are refused here.");
        group.MapGet("/", ListImports)
            .WithSummary("Lists imports, newest first.")
            .WithDescription("A key without the scope system or ops sees only its own imports.");
        group.MapGet("/{id:guid}", GetImport).ProducesErrors(404)
            .WithSummary("Returns an import with its progress, preview and result.");
        group.MapPut("/{id:guid}/files/{number:int}", UploadImportFile)
            .WithOwnBodyLimit().ProducesErrors(404, 409, 413)
            .WithBody<Stream>("application/octet-stream", """ "Order,Date,SKU,Price\n7001,2026-03-01,mug,12.50" """)
            .WithParameter("number", "The position of the file in the import, starting at 0.")
            .WithParameter("offset", "The position of the body in the file, in bytes.")
            .WithSummary("Uploads a file, or a part of it.")
            .WithDescription("After an interruption, get the import and continue at the file's received bytes.");
        group.MapPost("/{id:guid}/preview", PreviewImport).Audited()
            .WithBodyLimit(BodyLimits.MiB).ProducesErrors(404, 409)
            .WithSummary("Reads the files without importing them.")
            .WithDescription("A body replaces the options and answers. Poll the import while its state is reading.");
        group.MapPost("/{id:guid}/start", StartImport).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Starts an import, or resumes a failed one.")
            .WithDescription("A preview is optional. Starting a running or completed import has no effect.");
        group.MapPost("/{id:guid}/cancel", CancelImport).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Stops an import and deletes its files.")
            .WithDescription("Events that have been imported are kept.");
        group.MapPost("/{id:guid}/undo", UndoImport).Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Takes back an import's orders, refunds and products in every service.")
            .WithDescription("What also arrived in another way is kept. Poll the import while its state is undoing.");
        group.MapDelete("/{id:guid}", DeleteImport).Audited().ProducesErrors(404, 409)
            .WithSummary("Deletes an import with its files and rejected rows.")
            .WithDescription("Events that have been imported are kept.");
        group.MapGet("/{id:guid}/rejected", ListRejectedRows).ProducesErrors(404)
            .WithSummary("Lists the rejected rows of an import or its preview.");
        group.MapGet("/{id:guid}/rejected.csv", ExportRejectedRows).Audited()
            .Produces<string>(contentType: "text/csv").ProducesErrors(404)
            .WithParameter("table", "The number of the file or sheet, as in the list of rejected rows.")
            .WithSummary("Exports rejected rows as a CSV file that can be corrected and imported.")
            .WithDescription("The rows are as they were uploaded, so anyone else needs the scope contacts.");
        app.MapGet("/v1/import-mappings", ListImportMappings)
            .WithTags("Imports").RequireScope(Scopes.Ingest, Scopes.Ops, Scopes.System)
            .WithSummary("Lists the saved mappings, newest first.");
        app.MapDelete("/v1/import-mappings/{id}", DeleteImportMapping).Audited()
            .WithTags("Imports").RequireScope(Scopes.Ops, Scopes.System).ProducesErrors(404)
            .WithSummary("Deletes a saved mapping.");
    }

    private static async Task<Results<Created<ImportStatus>, ValidationProblem, ProblemHttpResult>> CreateImport(
        NewImport import,
        ClaimsPrincipal user,
        ImportStore imports,
        IOptions<IngestionOptions> options,
        CancellationToken cancellation)
    {
        if ((Validate(import.Files) ?? Validate(import.Options)) is { } invalid)
        {
            return ApiErrors.Invalid(invalid);
        }

        var (bytes, max) = (import.Files.Sum(file => (decimal)file.Size), options.Value.MaxImportBytes);
        if (bytes > max)
        {
            return IngestionProblems.TooLarge($"The files have {bytes:N0} bytes, but an import may have at most "
                + $"{max:N0}. Split them, or raise Ingestion:MaxImportBytes.");
        }

        return await imports.CreateAsync(import, ApiErrors.GetCallerName(user), cancellation) is { } id
            ? TypedResults.Created($"/v1/imports/{id}", (await imports.FindAsync(id, null, cancellation))!.ToStatus())
            : ApiErrors.Conflict($"{ImportStore.MaxUnfinished} imports are unfinished. Finish or cancel one first.");
    }

    private static async Task<Results<Ok<IReadOnlyList<ImportStatus>>, ValidationProblem>> ListImports(
        [AsParameters] OffsetPaging paging, ImportStore imports, CancellationToken cancellation, int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var owner = GetOwner(paging.Context.User);
        var (rows, total) = await imports.ListAsync(owner, Math.Max(0, paging.Offset), limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(rows.ConvertAll(row => row.ToStatus()), limit));
    }

    private static async Task<Results<Ok<ImportStatus>, ProblemHttpResult>> GetImport(
        [AsParameters] ImportRequest request, UploadCipher cipher) =>
        await request.FindAsync() is not { } import ? NotFound : TypedResults.Ok(import.ToStatus() with
        {
            Preview = import.Preview is null ? null : cipher.DecryptJson<ImportPreview>(import.Preview),
        });

    private static async Task<Results<Ok<UploadedFile>, ProblemHttpResult>> UploadImportFile(
        [AsParameters] ImportRequest request, int number, UploadStore uploads, long offset = 0)
    {
        var context = request.Context;
        if (await request.FindAsync() is not { } import || import.Files.ElementAtOrDefault(number) is not { } file)
        {
            return ApiErrors.NotListed("import or file", "/v1/imports");
        }

        if (import.State != ImportStates.Uploading)
        {
            return ApiErrors.Conflict(import.Error ?? "The upload is complete. Create a new import for other files.");
        }

        if (offset < 0 || offset > file.Received)
        {
            return ApiErrors.Conflict($"Continue the upload of {file.Name} at offset {file.Received}.");
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } bodySize)
        {
            bodySize.MaxRequestBodySize = null;
        }

        var result = context.Request.ContentLength > file.Size - offset ? UploadResult.TooLong
            : await uploads.AppendAsync(import, number, offset, context.Request.Body, request.Cancellation);
        return result switch
        {
            UploadResult.Busy => IngestionProblems.Busy(context, "Too many uploads are running.", retrySeconds: 2),
            UploadResult.TooLong => IngestionProblems.TooLarge(
                $"The body goes beyond the {file.Size} bytes that were declared for {file.Name}."),
            UploadResult.Stored when await request.FindAsync() is { } now => TypedResults.Ok(now.Files[number]),
            _ => ApiErrors.Conflict("The import was cancelled, or another request is uploading the same file."),
        };
    }

    private static async Task<Results<Accepted<ImportStatus>, ValidationProblem, ProblemHttpResult>> PreviewImport(
        [AsParameters] ImportRequest request, ImportOptions? options, ImportJob job) =>
        Validate(options) is { } invalid ? ApiErrors.Invalid(invalid)
            : await QueueAsync(request, options, start: null, job);

    private static Task<Results<Accepted<ImportStatus>, ValidationProblem, ProblemHttpResult>> StartImport(
        [AsParameters] ImportRequest request, ImportStart? start, ImportJob job) =>
        QueueAsync(request, options: null, start ?? new ImportStart(), job);

    private static async Task<Results<NoContent, ProblemHttpResult>> CancelImport([AsParameters] ImportRequest request)
    {
        var import = await request.FindAsync();
        if (import?.FilesExpireAt is null)
        {
            return import is null ? NotFound : ApiErrors.Conflict($"The import is already {import.State}.");
        }

        await request.Imports.CancelAsync(import, ApiErrors.GetCallerName(request.Context.User), request.Cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Accepted<ImportStatus>, ProblemHttpResult>> UndoImport(
        [AsParameters] ImportRequest request, ImportJob job)
    {
        if (await request.FindAsync() is not { } import)
        {
            return NotFound;
        }

        if (import.UndoConflict is not null || !await request.Imports.QueueUndoAsync(import, request.Cancellation))
        {
            return ApiErrors.Conflict(import.UndoConflict ?? "Another request has just changed the import.");
        }

        job.Notify();
        var queued = import with { State = ImportStates.Undoing, UndoJson = "{}" };
        return TypedResults.Accepted($"/v1/imports/{import.Id}", queued.ToStatus());
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteImport([AsParameters] ImportRequest request)
    {
        if (await request.FindAsync() is not { } import)
        {
            return NotFound;
        }

        if (import.State == ImportStates.Undoing)
        {
            return ApiErrors.Conflict("The import is being undone. Delete it afterwards.");
        }

        await request.Imports.DeleteAsync(import, request.Cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<IReadOnlyList<RejectedRow>>, ValidationProblem, ProblemHttpResult>>
        ListRejectedRows(
            [AsParameters] ImportRequest request,
            [AsParameters] OffsetPaging paging,
            RejectedRowStore rejected,
            int limit = 50)
    {
        if (Paging.Validate(limit, MaxRejectedPage) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        if (await request.FindAsync() is not { } import)
        {
            return NotFound;
        }

        var (rows, total) = await rejected.ListAsync(import, Math.Max(0, paging.Offset), limit, request.Cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(rows, limit));
    }

    private static async Task<Results<PushStreamHttpResult, ProblemHttpResult>> ExportRejectedRows(
        [AsParameters] ImportRequest request, RejectedRowStore rejected, int table = 0) =>
        await request.FindAsync() is not { } import || import.Layouts.ElementAtOrDefault(table) is null
            ? ApiErrors.NotListed("import or table", "/v1/imports")
        : import.CreatedBy != ApiErrors.GetCallerName(request.Context.User)
            && !request.Context.User.HasScope(Scopes.Contacts)
            ? Scopes.Refuse("Downloading rows that someone else has uploaded", Scopes.Contacts)
        : TypedResults.Stream(
            body => rejected.ExportAsync(import, table, body, request.Cancellation),
            "text/csv; charset=utf-8",
            "rejected.csv");

    private static Task<IReadOnlyList<SavedMapping>> ListImportMappings(
        SavedMappingStore mappings, CancellationToken cancellation) => mappings.ListAsync(cancellation);

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteImportMapping(
        string id, SavedMappingStore mappings, CancellationToken cancellation) =>
        await mappings.DeleteAsync(id, cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.NotListed("mapping", "/v1/import-mappings");

    private static async Task<Results<Accepted<ImportStatus>, ValidationProblem, ProblemHttpResult>> QueueAsync(
        ImportRequest request, ImportOptions? options, ImportStart? start, ImportJob job)
    {
        if (await request.FindAsync() is not { } import)
        {
            return NotFound;
        }

        var conflict = import.State switch
        {
            ImportStates.Cancelled => import.Error,
            ImportStates.Undoing or ImportStates.Undone => "The import was undone. Upload its files again.",
            ImportStates.Importing or ImportStates.Completed when start is null => "The import has already started.",
            ImportStates.NeedsInput when start is not null => "Answer the questions of the preview first.",
            _ when Array.Find(import.Files, file => file.Received < file.Size) is { } file =>
                $"{file.Name} is incomplete: {file.Received} of {file.Size} bytes have arrived. Continue its upload.",
            _ => null,
        };
        if (conflict is not null)
        {
            return ApiErrors.Conflict(conflict);
        }

        await request.Imports.QueueAsync(import, options, start, request.Cancellation);
        var queued = await request.FindAsync();
        job.Notify();
        return queued is null ? NotFound : TypedResults.Accepted($"/v1/imports/{import.Id}", queued.ToStatus());
    }

    private static FieldErrors? Validate(IReadOnlyList<NewFile?>? files) =>
        files is not { Count: > 0 and <= MaxFiles } ? ("files", $"List 1 to {MaxFiles} files.")
        : files.Any(file => file?.Name is not { Length: > 0 and <= MaxNameLength } name || name.Any(char.IsControl))
            ? ("files", $"Each file needs a name of 1 to {MaxNameLength} printable characters.")
        : files.FirstOrDefault(file => file!.Size <= 0) is { } empty
            ? ("files", $"{empty.Name} is empty.")
        : null;

    private static FieldErrors? Validate(ImportOptions? options)
    {
        try
        {
            options?.ToReadOptions(new ShopSettings("", "UTC"));
            options?.ParseMappings([]);
            return null;
        }
        catch (SetupException error)
        {
            return ("options", error.Message);
        }
    }

    // Uploads contain personal data, which a key for sending events must not be able to read.
    private static string? GetOwner(ClaimsPrincipal user) =>
        user.HasScope(Scopes.System) || user.HasScope(Scopes.Ops) ? null : ApiErrors.GetCallerName(user);

    /// <summary>A request about one import.</summary>
    private sealed record ImportRequest(
        [FromRoute(Name = "id")] Guid Id,
        HttpContext Context,
        ImportStore Imports,
        CancellationToken Cancellation)
    {
        public Task<ImportRow?> FindAsync() => Imports.FindAsync(Id, GetOwner(Context.User), Cancellation);
    }
}
