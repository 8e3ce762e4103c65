using System.Formats.Tar;
using Ecom.Hosting.Http;
using Ecom.Import;
using Ecom.Import.Tables;
using Ecom.Shops.Lookups;
using Ecom.Uploads;

namespace Ecom.Ingestion.Lookups;

/// <summary>Unpacks, checks and compiles uploaded files, one at a time to limit memory and disk space.</summary>
/// <remarks>
/// Damage in a MaxMind database appears only when its record is read. Compiling every entry at the upload leaves
/// nothing to parse that could fail a payment.
/// </remarks>
internal sealed class LookupCompiler : IDisposable
{
    private const int TarMagicOffset = 257;
    private const int SampleBytes = 512;

    private readonly SemaphoreSlim _turn = new(1);

    public void Dispose() => _turn.Dispose();

    /// <param name="name">One of <see cref="PaymentLookups.Names"/>.</param>
    /// <param name="body">The file.</param>
    /// <param name="length">Its declared length in bytes, if any.</param>
    /// <param name="format">What the sender says about a text file.</param>
    /// <param name="cancellation">Stops reading.</param>
    /// <exception cref="InvalidDataException">The file cannot be used.</exception>
    /// <exception cref="BadHttpRequestException">The file is too large, or its format must be chosen.</exception>
    public async Task<CompiledFile> CompileAsync(
        string name, Stream body, long? length, TextFormat format, CancellationToken cancellation)
    {
        CheckSize(name, length);
        var folder = Directory.CreateTempSubdirectory("ecom-lookup-");
        try
        {
            await _turn.WaitAsync(cancellation);
            try
            {
                var path = await UnpackAsync(name, body, Path.Combine(folder.FullName, "file"), cancellation);
                return name switch
                {
                    PaymentLookups.IpCountries => IpDatabase.CompileCountries(path, cancellation),
                    PaymentLookups.IpProxies => IpDatabase.CompileProxies(path, cancellation),
                    PaymentLookups.CardRanges => CardRangeFile.Compile(Upload.OpenText(Open(path).Open, format)),
                    _ => DomainFile.Compile(Upload.OpenText(Open(path).Open, format)),
                };
            }
            finally
            {
                _turn.Release();
            }
        }
        catch (Exception error) when (error is SetupException or EndOfStreamException)
        {
            throw new InvalidDataException(error.Message, error);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // MaxMind delivers a .tar.gz, and DB-IP a .mmdb.gz.
    private static async Task<string> UnpackAsync(string name, Stream body, string path, CancellationToken cancellation)
    {
        await SaveAsync(name, body, path, cancellation);
        var source = (Open(path) with { MaxUnpackedBytes = GetMaxBytes(name) }).Decompressed();
        var start = source.ReadStart(SampleBytes);
        if (start is [] or [(byte)'P', (byte)'K', 3, 4, ..])
        {
            throw new InvalidDataException(
                start is [] ? "The file is empty." : "The file is a ZIP archive or workbook. Unpack it or save a CSV.");
        }

        var unpacked = $"{path}-unpacked";
        await using var content = source.Open();
        if (start.Length < SampleBytes || !start.AsSpan(TarMagicOffset).StartsWith("ustar"u8)
            || !start.Contains((byte)0))
        {
            return content is FileStream ? path : await SaveAsync(name, content, unpacked, cancellation);
        }

        await using var archive = new TarReader(content);
        while (await archive.GetNextEntryAsync(copyData: false, cancellation) is { } entry)
        {
            if (Path.GetFileName(entry.Name) is [not '.', ..] file && Path.GetExtension(file) == ".mmdb"
                && entry.DataStream is { } database)
            {
                return await SaveAsync(name, database, unpacked, cancellation);
            }
        }

        throw new InvalidDataException("The archive contains no .mmdb file.");
    }

    private static async Task<string> SaveAsync(string name, Stream from, string path, CancellationToken cancellation)
    {
        await using var file = File.Create(path);
        var buffer = new byte[1 << 16];
        for (int read; (read = await from.ReadAsync(buffer, cancellation)) > 0;)
        {
            CheckSize(name, file.Position + read);
            await file.WriteAsync(buffer.AsMemory(0, read), cancellation);
        }

        return path;
    }

    private static ByteSource Open(string path) => new("The upload", () => File.OpenRead(path));

    private static void CheckSize(string name, long? bytes)
    {
        if (bytes > GetMaxBytes(name))
        {
            throw new BadHttpRequestException(
                $"The file {name} can have at most {GetMaxBytes(name) / BodyLimits.MiB} MiB.",
                StatusCodes.Status413PayloadTooLarge);
        }
    }

    private static int GetMaxBytes(string name) => BodyLimits.MiB * name switch
    {
        PaymentLookups.DisposableDomains => 16,
        PaymentLookups.CardRanges => 64,
        _ => 256,
    };
}
