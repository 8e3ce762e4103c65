using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom keys</c></summary>
internal static class KeysCommand
{
    private const string Times = "a day such as 2030-06-30, a time such as 2030-06-30T12:00Z, or never";

    private static readonly string[] _timeFormats = ["yyyy-MM-dd", "yyyy-MM-ddTHH:mmK", "yyyy-MM-ddTHH:mm:ssK"];
    private static readonly Option<bool> _json = new("--json") { Description = "Prints JSON." };
    private static readonly Argument<string> _key = new("key") { Description = "The key's name or id." };
    private static readonly Option<string> _expires = new("--expires")
    {
        Description = $"When the new key expires: {Times} (the default).",
    };

    public static Command Create() => Create(() => new KeyClient(Installation.Resolve()));

    public static Command Create(Func<KeyClient> connect)
    {
        var list = new Command("list", "Lists the keys.") { _json };
        var command = new Command(
            "keys",
            """
            Lists and changes API keys. All services apply changes within seconds.

            Example: ./ecom keys create erp --scope ingest view
            """)
        {
            _json, list, CreateKey(connect), Rotate(connect), Expire(connect), Revoke(connect),
        };
        list.SetAction((parsed, cancellation) => ListAsync(connect(), parsed.GetValue(_json), cancellation));
        command.Action = list.Action;
        return command;
    }

    private static Command CreateKey(Func<KeyClient> connect)
    {
        var name = new Argument<string>("name") { Description = "The name of the program that uses the key." };
        var scopes = new Option<string[]>("--scope")
        {
            Description = "What the key may do, such as ingest, recommend, assess or view.",
            Required = true,
            AllowMultipleArgumentsPerToken = true,
        };
        var origins = new Option<string[]>("--origin")
        {
            Description = "The sites whose pages may use the key, such as https://shop.example.",
            AllowMultipleArgumentsPerToken = true,
        };
        var rate = new Option<int?>("--rate") { Description = "The key's limit in requests per second." };
        var command = new Command("create", "Creates a key and prints its secret, which cannot be read again.")
        {
            name, scopes, origins, rate, _expires,
        };
        command.SetAction(async (parsed, cancellation) => Terminal.Write(await connect().CreateAsync(
            new
            {
                Name = parsed.GetValue(name),
                Scopes = parsed.GetRequiredValue(scopes).SelectMany(scope => scope.Split(',')),
                Origins = parsed.GetValue(origins),
                RequestsPerSecond = parsed.GetValue(rate),
                ExpiresAt = ParseTime(parsed.GetValue(_expires)),
            },
            cancellation)));
        return command;
    }

    private static Command Rotate(Func<KeyClient> connect)
    {
        var overlap = new Option<int>("--overlap-hours")
        {
            Description = "How long the old key keeps working. 0 revokes it.",
            DefaultValueFactory = _ => 24,
        };
        var command = new Command("rotate", "Replaces a key and prints the new secret.") { _key, overlap, _expires };
        command.SetAction(async (parsed, cancellation) => Terminal.Write(await connect().RotateAsync(
            parsed.GetRequiredValue(_key),
            parsed.GetValue(overlap),
            ParseTime(parsed.GetValue(_expires)),
            cancellation)));
        return command;
    }

    private static Command Expire(Func<KeyClient> connect)
    {
        var time = new Argument<string>("time") { Description = $"When the key expires: {Times}." };
        var command = new Command("expire", "Sets the time from which a key is rejected.") { _key, time };
        command.SetAction(async (parsed, cancellation) =>
        {
            var at = ParseTime(parsed.GetValue(time));
            await connect().ExpireAsync(parsed.GetRequiredValue(_key), at, cancellation);
            Terminal.Write(at is null ? "The key never expires." : $"The key expires at {at:u}.");
        });
        return command;
    }

    private static Command Revoke(Func<KeyClient> connect)
    {
        var command = new Command("revoke", "Revokes a key. This cannot be undone.") { _key };
        command.SetAction(async (parsed, cancellation) =>
        {
            await connect().RevokeAsync(parsed.GetRequiredValue(_key), cancellation);
            Terminal.Write("The key is revoked.");
        });
        return command;
    }

    private static DateTimeOffset? ParseTime(string? text) =>
        text is null or "never" ? null
        : DateTimeOffset.TryParseExact(
            text, _timeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time
        : throw new SetupException($"{text} is not a time. Write {Times}.");

    private static async Task ListAsync(KeyClient client, bool asJson, CancellationToken cancellation)
    {
        var keys = await client.ListAsync(cancellation);
        Terminal.Show(keys, asJson, () => Show(keys));
    }

    private static void Show(List<JsonNode> keys)
    {
        var table = new Table().Border(TableBorder.Rounded).AddColumns("id", "name", "scopes", "status", "expires");
        foreach (var key in keys)
        {
            table.AddRow(
                $"{key["id"]}",
                Markup.Escape($"{key["name"]}"),
                string.Join(", ", key["scopes"]!.AsArray()),
                $"{key["status"]}",
                (DateTimeOffset?)key["expiresAt"] is { } at ? $"{at:u}" : "–");
        }

        AnsiConsole.Write(table);
    }
}
