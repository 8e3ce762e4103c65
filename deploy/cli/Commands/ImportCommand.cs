using System.CommandLine;
using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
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
        Description = "Previews the import and sends nothing. Returns 1 if a line would be rejected.",
    };

    private static readonly Option<bool> _yes = new("--yes") { Description = "Skips the confirmation." };
    private static readonly Option<string?> _map = new("--map")
    {
        Description = "A column mapping file; see docs/connect/importing.md.",
    };

    private static readonly Option<string?> _saveMap = new("--save-map")
    {
        Description = "Saves the detected mapping to a file that you can edit.",
    };

    private static readonly Option<string?> _dates = new("--dates")
    {
        Description = "The order of day and month in dates such as 05/03/2026.",
    };

    private static readonly Option<string?> _decimal = new("--decimal")
    {
        Description = "The decimal separator.",
    };

    private static readonly Option<string?> _ids = new("--ids")
    {
        Description = "Whether a column of ids such as 1,001 holds numbers with a thousands separator.",
    };

    private static readonly Option<string?> _repeatedRows = new("--repeated-rows")
    {
        Description = "Whether identical rows of one order all count. Default: keep, unless the mapping says drop.",
    };

    private static readonly Option<string?> _encoding = new("--encoding")
    {
        Description = "Encoding of text, such as windows-1251. Default: detects UTF-8, UTF-16 or cp1252.",
    };

    private static readonly Option<string?> _timeZone = new("--time-zone")
    {
        Description = "Time zone for times without one, such as Europe/Berlin. Default: the shop's.",
    };

    private static readonly Option<string?> _currency = new("--currency")
    {
        Description = "Currency for amounts without one, such as EUR. Default: the shop's.",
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
        Description = "File for rejected rows, or a folder for several files. Default: .local/imports.",
    };

    private static readonly Option<string?> _json = new("--json") { Description = "File for the summary as JSON." };
    private static readonly Option<string?> _url = new("--url")
    {
        Description = "URL of the ingestion service. Default: the running system.",
    };

    private static readonly Option<string?> _key = new("--key") { Description = "API key with the scope ingest." };

    /// <summary>The folder that stores unfinished imports and the last imported shop.</summary>
    public static string StateFolder => Path.Combine(Repository.MainInstance, "imports");

    public static Command Create()
    {
        _dates.AcceptOnlyFromAmong("day-first", "month-first");
        _decimal.AcceptOnlyFromAmong("point", "comma");
        _ids.AcceptOnlyFromAmong("numbers", "as-written");
        _repeatedRows.AcceptOnlyFromAmong("keep", "drop");
        var command = new Command("import",
            "Imports a shop's exports after a preview and confirmation. Run it again to resume.")
        {
            _files, _dryRun, _yes, _map, _saveMap, _dates, _decimal, _ids, _encoding, _timeZone, _currency,
            _repeatedRows, _moveToPresent, _noTraining, _rejected, _json, _url, _key, OnlineRetail(),
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var files = parsed.GetRequiredValue(_files);
        var isDry = parsed.GetValue(_dryRun);
        var target = FindTarget(parsed, isDry);
        var shop = await ShopSettingsLookup.FindAsync(target, IsLocal(parsed), cancellation);
        using var reader = new HistoryReader(GetReadOptions(parsed, shop), CanPrompt ? Prompt : null);
        var own = parsed.GetValue(_map) is { } map ? MappingFile.Load(map) : [];
        await Terminal.RunAsync("reading", report => Task.Run(
            () => reader.Read(files, own, rows => report($"{rows:N0} rows read")), cancellation));
        reader.ResolveFormats();
        if (parsed.GetValue(_saveMap) is { } saved)
        {
            ImportFiles.Write(saved, _saveMap.Name,
                () => MappingFile.Save(saved, [.. reader.Tables.Select(table => table.Mapping).Distinct()]));
        }

        var import = isDry ? null : Connect(target!, IsLocal(parsed));
        var shift = import?.FindShift(files, target!.Address, parsed.GetValue(_moveToPresent), reader)
            ?? (parsed.GetValue(_moveToPresent) && reader.FindLast() is { } last
                ? WeekShift.ToPresent(last, TimeProvider.System.GetUtcNow()) : TimeSpan.Zero);
        using var history = reader.Build(shift, TimeProvider.System.GetUtcNow());
        var report = ImportReport.Create(string.Join(", ", files.Select(Path.GetFileName)), history, shop.Currency);
        foreach (var line in HistoryDisplay.Lines(history, report, shop))
        {
            Terminal.Write(line);
        }

        if (import is not null && (parsed.GetValue(_yes) || Confirm(target!.Address)))
        {
            report = await TransferDisplay.RunAsync(silent: false, progress =>
                import.SendAsync(files, history, target!.Address, shop.Currency, progress, cancellation));
            TransferDisplay.Show(report, json: false);
        }

        WriteFiles(parsed, history, report);
        if (!report.DryRun)
        {
            await AfterImport.RunAsync(target!, IsLocal(parsed) && !parsed.GetValue(_noTraining), cancellation);
        }

        return (isDry || !report.DryRun) && report.IsGood ? 0 : 1;
    }

    private static void WriteFiles(ParseResult parsed, History history, ImportReport report)
    {
        var files = RejectedFile.WriteAll(history, StateFolder, parsed.GetValue(_rejected), report.DryRun);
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
            ImportFiles.Write(json, _json.Name,
                () => File.WriteAllText(json, JsonSerializer.Serialize(report, TransferDisplay.Json)));
        }
    }

    private static bool IsLocal(ParseResult parsed) => parsed.GetValue(_url) is null;

    // A dry run needs no system, but uses the currency and time zone of a running one.
    private static IngestionTarget? FindTarget(ParseResult parsed, bool isDry)
    {
        try
        {
            return IngestionTarget.Resolve(parsed.GetValue(_url), parsed.GetValue(_key), "importer");
        }
        catch (SetupException) when (isDry)
        {
            return null;
        }
    }

    private static ReadOptions GetReadOptions(ParseResult parsed, ShopSettings shop)
    {
        var zone = parsed.GetValue(_timeZone) ?? shop.TimeZone;
        return new ReadOptions
        {
            Dates = parsed.GetValue(_dates) switch
            {
                null => null,
                "day-first" => DateOrder.DayFirst,
                _ => DateOrder.MonthFirst,
            },
            DecimalSeparator = parsed.GetValue(_decimal) switch { null => null, "comma" => ',', _ => '.' },
            IdsAreNumbers = parsed.GetValue(_ids) is { } ids ? ids == "numbers" : null,
            RepeatedRows = parsed.GetValue(_repeatedRows) is { } repeated
                ? Enum.Parse<RepeatedRows>(repeated, ignoreCase: true) : null,
            Encoding = parsed.GetValue(_encoding),
            ShopCurrency = shop.Currency,
            Zone = TimeZoneInfo.TryFindSystemTimeZoneById(zone, out var found) ? found : throw new SetupException(
                $"--time-zone {zone} is not a time zone. Write an IANA name, such as Europe/Berlin, or UTC."),
            Currency = parsed.GetValue(_currency) is not { } currency ? null
                : currency.Length == 3 && currency.All(char.IsAsciiLetter) ? currency.ToUpperInvariant()
                : throw new SetupException($"--currency {currency} is not an ISO 4217 code such as EUR."),
        };
    }

    private static ShopImport Connect(IngestionTarget target, bool isLocal)
    {
        var gateway = IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System);
        return new ShopImport(gateway, TimeProvider.System, StateFolder, isLocal ? FindKnownAsync : null,
            onSent: history => SavedShop.Save(StateFolder, history));
    }

    private static async Task<IReadOnlySet<string>> FindKnownAsync(
        IEnumerable<string> products, CancellationToken cancellation)
    {
        using var system = new SystemClient(new InstanceDirectory(Repository.MainInstance));
        return await KnownProducts.FindAsync(system, products, cancellation);
    }

    private static bool CanPrompt => AnsiConsole.Profile.Capabilities.Interactive && !Console.IsInputRedirected;

    private static string Prompt(FormatPrompt request) => AnsiConsole.Prompt(
        new SelectionPrompt<string>().Title(Markup.Escape(request.Text)).AddChoices(request.Choices));

    // Scripts can confirm too: echo y | ./ecom import FILE.
    private static bool Confirm(Uri address)
    {
        AnsiConsole.Write($"Send to {address}? [y/N] ");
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
            var import = Connect(target, isLocal: false);
            var shop = await ShopSettingsLookup.FindAsync(target, parsed.GetValue(url) is null, cancellation);
            var isJson = parsed.GetValue(json);
            var report = await TransferDisplay.RunAsync(isJson, progress => import.RunAsync(
                [parsed.GetRequiredValue(file)], target.Address, shop, moveToPresent: false, progress, cancellation));
            TransferDisplay.Show(report, isJson);
            return report.IsGood ? 0 : 1;
        });
        return command;
    }
}
