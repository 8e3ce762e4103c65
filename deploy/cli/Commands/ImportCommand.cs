using System.CommandLine;
using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom import</c></summary>
internal static class ImportCommand
{
    private static readonly Argument<string[]> _files = new("file")
    {
        Description = "Exports of a shop: text, Excel, JSON or XML, also zipped.",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Previews the import and sends nothing. Returns 1 for an open question or a rejected line.",
    };

    private static readonly Option<bool> _yes = new("--yes") { Description = "Skips the confirmation." };

    private static readonly Option<string?> _saveMap = new("--save-map")
    {
        Description = "Saves the detected mapping to a file that you can edit.",
    };

    private static readonly Option<bool> _moveToPresent = new("--move-to-present")
    {
        Description = "Shifts all dates by whole weeks so that the history ends recently, for demonstrations.",
    };

    private static readonly Option<bool> _noTraining = new("--no-training")
    {
        Description = "Skips training the first models. Use it when more files will follow.",
    };

    private static readonly Option<string?> _rejected = new("--rejected")
    {
        Description = "File for rejected rows, or a folder for several files. Default: .local/imports, or ECOM_HOME.",
    };

    private static readonly Option<string?> _json = new("--json") { Description = "File for the summary as JSON." };
    private static readonly Option<string?> _url = new("--url")
    {
        Description = "URL of the ingestion service. Default: the running system.",
    };

    private static readonly Option<string?> _key = new("--key") { Description = "API key with the scope ingest." };

    public static Command Create()
    {
        var command = new Command("import",
            "Imports a shop's exports after a preview and confirmation. Run it again to resume.")
        {
            _files, _dryRun, _yes, _saveMap, _moveToPresent, _noTraining, _rejected, _json, _url, _key,
            OnlineRetail(), Undo(),
        };
        ReadingOptions.AddTo(command);
        command.SetAction(async (parsed, cancellation) =>
        {
            var answers = ReadingOptions.GetAnswers(parsed);
            int? code;
            do
            {
                try
                {
                    code = await RunAsync(parsed, answers, cancellation);
                }
                catch (SetupException error) when (ImportPrompts.CanPrompt && error.Prompts.Count > 0)
                {
                    ImportPrompts.Ask(error.Prompts, answers);
                    code = null;
                }
            }
            while (code is null);

            return code.Value;
        });
        return command;
    }

    // Returns null if the files must be read again with a new answer.
    private static async Task<int?> RunAsync(
        ParseResult parsed, Dictionary<string, string> answers, CancellationToken cancellation)
    {
        var files = parsed.GetRequiredValue(_files);
        var isDry = parsed.GetValue(_dryRun);
        var target = FindTarget(parsed, isDry);
        var shop = await ShopSettingsLookup.FindAsync(target, cancellation);
        var options = ReadingOptions.Get(parsed) with { Answers = answers };
        using var reader = new HistoryReader(options.ToReadOptions(shop));
        var saved = target is null ? null
            : await target.TryGetAsync("v1/import-mappings", TimeSpan.FromSeconds(10), cancellation);
        var own = options.ParseMappings(saved.Deserialize<SavedMapping[]>(JsonSerializerOptions.Web) ?? []);
        var folder = target?.GetStateFolder() ?? IngestionTarget.GetDefaultFolder();
        var import = isDry ? null : new ShopImport(target!, files, folder, TimeProvider.System);
        var now = TimeProvider.System.GetUtcNow();
        var trains = !parsed.GetValue(_noTraining);
        using var history = await Task.Run(() => Read(parsed, reader, own, import, now), cancellation);
        if (target is not null)
        {
            await MissingRates.AnnounceAsync(history, target, cancellation);
        }

        var report = ImportReport.Create(string.Join(", ", files.Select(Path.GetFileName)), history, shop.Currency);
        ImportPrompts.Write(HistoryDisplay.Lines(history, report, shop)
            .Concat(PreviewText.SampleLines(ReadingSample.Create(history, text => text)))
            .Concat(PreviewText.ProofLines(report)));
        if (reader.OpenQuestions is not [])
        {
            Terminal.Write("These figures are provisional, because questions are open.");
        }

        if (ImportPrompts.CanPrompt && !parsed.GetValue(_yes) && ImportPrompts.Review(reader, answers))
        {
            return null;
        }

        reader.RequireAnswers();
        if (import is not null && (parsed.GetValue(_yes) || Confirm($"Send to {target!.Address}?")))
        {
            report = await TransferDisplay.RunAsync(silent: false, progress =>
                import.SendAsync(history, options, trains, progress, cancellation));
            TransferDisplay.Show(report, json: false);
            Terminal.Write($"To undo this import: ./ecom import undo {import.Id}");
        }

        WriteFiles(parsed, history, report, folder);
        if (!report.DryRun)
        {
            await AfterImport.RunAsync(target!, trains ? import!.Id : null, cancellation);
        }

        return (isDry || !report.DryRun) && report.IsGood ? 0 : 1;
    }

    private static History Read(
        ParseResult parsed, HistoryReader reader, IReadOnlyList<Mapping> own, ShopImport? import, DateTimeOffset now)
    {
        try
        {
            return reader.Preview(
                [.. parsed.GetRequiredValue(_files).Select(ByteSource.FromFile)], own,
                rows => Terminal.Write($"{rows:N0} rows read"),
                () => import?.EarlierShift ?? ShopImport.FindShift(reader, parsed.GetValue(_moveToPresent), now), now);
        }
        finally
        {
            // The proposal is needed most while questions are open.
            ImportPrompts.Write(reader.Proposals.SelectMany(ImportPrompts.Describe));
            if (parsed.GetValue(_saveMap) is { } path && reader.Mappings.Count > 0)
            {
                ImportFiles.Write(path, _saveMap.Name, () => MappingFile.Save(path, reader.Mappings));
            }
        }
    }

    private static void WriteFiles(ParseResult parsed, History history, ImportReport report, string folder)
    {
        var files = RejectedFiles.WriteAll(history, folder, parsed.GetValue(_rejected), report.DryRun);
        foreach (var written in files)
        {
            Terminal.Write($"  rejected lines, with reasons: {written}");
        }

        if (files.Count > 0 && !report.DryRun)
        {
            Terminal.Write("  correct and import them with the same options, and any customers' or products' files");
        }

        if (parsed.GetValue(_json) is { } json)
        {
            ImportFiles.Write(json, _json.Name, () => File.WriteAllText(json, IndentedJson.Write(report)));
        }
    }

    // A dry run needs no system, but uses the currency and time zone of a running one.
    private static IngestionTarget? FindTarget(ParseResult parsed, bool isDry)
    {
        try
        {
            return IngestionTarget.Resolve(parsed.GetValue(_url), parsed.GetValue(_key), "importer");
        }
        catch (SetupException) when (isDry && parsed.GetValue(_url) is null && !Installation.IsRemote)
        {
            return null;
        }
    }

    // Scripts can confirm too: echo y | ./ecom import FILE.
    private static bool Confirm(string question)
    {
        AnsiConsole.Write($"{question} [y/N] ");
        var response = Console.In.ReadLine();
        if (response is null)
        {
            AnsiConsole.WriteLine();
        }

        var isConfirmed = response?.Trim().StartsWith("y", StringComparison.OrdinalIgnoreCase) == true;
        AnsiConsole.WriteLine(
            isConfirmed ? "" : response is null ? "Nothing was sent: add --yes." : "Nothing was sent.");
        return isConfirmed;
    }

    private static Command Undo()
    {
        var id = new Argument<Guid>("id") { Description = "The import's id, as printed at its end." };
        var command = new Command("undo", "Takes back the orders, refunds and products of an import.")
        {
            id, _url, _key, _yes,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var target = FindTarget(parsed, isDry: false)!;
            if (!parsed.GetValue(_yes) && !Confirm($"Undo the import at {target.Address}?"))
            {
                return 1;
            }

            var client = new ImportClient(IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System));
            var undo = await client.UndoAsync(parsed.GetValue(id), cancellation);
            Terminal.Write($"Undone. Orders: {undo.Orders:N0}, products: {undo.Products:N0}, "
                + $"orders skipped as erased or expired: {undo.Skipped:N0}. {undo.Kept}");
            return 0;
        });
        return command;
    }

    // The first release supported only this format.
    private static Command OnlineRetail()
    {
        var file = new Argument<string>("file") { Description = "The file." };
        var keepDates = new Option<bool>("--keep-dates") { Description = "Dates always stay as they are." };
        var json = new Option<bool>("--json") { Description = "Prints JSON instead of progress and a table." };
        var url = new Option<string?>("--url") { Description = _url.Description };
        var key = new Option<string?>("--key") { Description = _key.Description };
        var command = new Command("online-retail", "The same as ./ecom import FILE --yes --ids as-written.")
        {
            file, keepDates, url, key, json,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var target = IngestionTarget.Resolve(parsed.GetValue(url), parsed.GetValue(key), "importer");
            var import = new ShopImport(
                target, [parsed.GetRequiredValue(file)], target.GetStateFolder(), TimeProvider.System);
            var shop = await ShopSettingsLookup.FindAsync(target, cancellation);
            var isJson = parsed.GetValue(json);
            var report = await TransferDisplay.RunAsync(isJson, progress => import.RunAsync(
                shop, moveToPresent: false, progress, cancellation));
            TransferDisplay.Show(report, isJson);
            return report.IsGood ? 0 : 1;
        });
        return command;
    }
}
