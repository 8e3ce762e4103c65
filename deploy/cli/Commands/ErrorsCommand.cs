using System.CommandLine;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom errors</c></summary>
internal static class ErrorsCommand
{
    private static readonly Option<string?> _service = new("--service") { Description = "Filters by service." };
    private static readonly Option<string?> _queue = new("--queue")
    {
        Description = "Filters by service and kind of message, as the list names them, such as fraud-order-placed.",
    };

    private static readonly Option<string?> _type = new("--type")
    {
        Description = "Filters by full or short message type name, such as OrderPlaced.",
    };

    private static readonly Option<bool> _json = new("--json") { Description = "Prints JSON." };

    public static Command Create() =>
        new("errors", "Manages the messages that a service could not handle.")
        {
            List(), Show(), Replay(), Discard(),
        };

    private static Command List()
    {
        var state = new Option<string>("--state")
        {
            Description = "Filters by state. Default: parked.",
            DefaultValueFactory = _ => "parked",
        };
        state.AcceptOnlyFromAmong("parked", "replayed", "discarded", "all");
        var limit = new Option<int>("--limit")
        {
            Description = "Maximum messages per service, 1 to 500.",
            DefaultValueFactory = _ => 20,
        };
        limit.Validators.Refuse(
            result => result.GetValueOrDefault<int>() is < 1 or > 500, "--limit must be from 1 to 500.");
        var command = new Command("list", "Lists failed messages, newest first. Returns 1 if a service is down.")
        {
            _service, _queue, _type, state, limit, _json,
        };
        command.SetAction((parsed, cancellation) => ListAsync(
            Filter(parsed), parsed.GetValue(state)!, parsed.GetValue(limit), parsed.GetValue(_json), cancellation));
        return command;
    }

    private static Command Show()
    {
        var id = new Argument<Guid>("id") { Description = "Id from the list." };
        var command = new Command("show", "Shows a message's error, stack, headers and body.") { id, _service, _json };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = Client();
            var (service, detail) = await new FailedMessages(client, Filter(parsed))
                .FindAsync(parsed.GetValue(id), cancellation);
            Terminal.Show(detail, parsed.GetValue(_json), () => ErrorsDisplay.Show(service, detail));
        });
        return command;
    }

    private static Command Replay()
    {
        var ids = Ids();
        var all = new Option<bool>("--all") { Description = "Selects all parked messages." };
        var command = new Command("replay", "Returns messages to their queues. Repeating this is harmless.")
        {
            ids, all, _service, _queue, _type, _json,
        };
        command.Validators.Refuse(
            result => result.GetResult(ids) is null
                && new Option[] { all, _service, _queue, _type }.All(option => result.GetResult(option) is null),
            "Specify ids, or --service, --queue or --type, or --all.");
        command.SetAction(
            (parsed, cancellation) => HandleAsync(parsed, parsed.GetValue(ids) ?? [], reason: null, cancellation));
        return command;
    }

    private static Command Discard()
    {
        var ids = Ids();
        var reason = new Option<string>("--reason")
        {
            Description = "The reason for discarding, which is stored with the messages.",
            Required = true,
        };
        var command = new Command("discard", "Discards parked messages: they will never have an effect.")
        {
            ids, reason, _service, _queue, _type, _json,
        };
        command.Validators.Refuse(
            result => result.GetResult(ids) is null
                && new Option[] { _queue, _type }.All(option => result.GetResult(option) is null),
            "Specify ids, or --queue or --type. --service alone would discard too much.");
        command.SetAction((parsed, cancellation) =>
            HandleAsync(parsed, parsed.GetValue(ids) ?? [], parsed.GetRequiredValue(reason), cancellation));
        return command;
    }

    private static async Task<int> ListAsync(
        FailedFilter filter, string state, int limit, bool json, CancellationToken cancellation)
    {
        using var client = Client();
        var failed = new FailedMessages(client, filter);
        var pages = new Dictionary<string, JsonNode>();
        var unavailable = new Dictionary<string, string>();
        foreach (var service in failed.GetServices())
        {
            try
            {
                pages[service] = await failed.ListAsync(service, state, limit, cancellation);
            }
            catch (SetupException failure)
            {
                // Still show the results of the other services when one is down.
                unavailable[service] = failure.Message;
            }
        }

        Terminal.Show(
            new { services = pages, unanswered = unavailable },
            json,
            () => ErrorsDisplay.List(pages, unavailable, state));
        return unavailable.Count == 0 ? 0 : 1;
    }

    // Discards the messages if there is a reason, and otherwise replays them.
    private static async Task HandleAsync(
        ParseResult parsed, Guid[] ids, string? reason, CancellationToken cancellation)
    {
        using var client = Client();
        var failed = new FailedMessages(client, Filter(parsed));
        var counts = new Dictionary<string, long>();
        foreach (var id in ids)
        {
            var (service, _) = await failed.FindAsync(id, cancellation);
            await failed.HandleAsync(service, id, reason, cancellation);
            counts[service] = counts.GetValueOrDefault(service) + 1;
        }

        foreach (var service in ids.Length > 0 ? [] : failed.GetServices())
        {
            counts[service] = await failed.HandleAllAsync(service, reason, cancellation);
        }

        var done = reason is null ? "replayed" : "discarded";
        Terminal.Show(counts, parsed.GetValue(_json), () => ErrorsDisplay.Handled(counts, done));
    }

    private static FailedFilter Filter(ParseResult parsed) => new(
        parsed.GetValue(_service), parsed.GetValue(_queue), parsed.GetValue(_type));

    private static Argument<Guid[]> Ids() => new("id")
    {
        Description = "Ids from the list. If omitted, the options select the messages.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private static SystemClient Client() => new(Installation.Resolve());
}
