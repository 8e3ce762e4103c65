using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom errors</c></summary>
internal static class ErrorsCommand
{
    private static readonly JsonSerializerOptions _indented = new() { WriteIndented = true };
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
        limit.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() is < 1 or > 500)
            {
                result.AddError("--limit must be from 1 to 500.");
            }
        });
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
            var (service, detail) = await FindAsync(
                new FailedMessages(client), parsed.GetValue(id), Filter(parsed), cancellation);
            if (parsed.GetValue(_json))
            {
                Terminal.Write(detail.ToJsonString(_indented));
            }
            else
            {
                ErrorsDisplay.Show(service, detail);
            }

            return 0;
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
        command.Validators.Add(result =>
        {
            if (result.GetResult(ids) is null && result.GetResult(all) is null && !HasFilter(result))
            {
                result.AddError("Specify ids, or --service, --queue or --type, or --all.");
            }
        });
        command.SetAction((parsed, cancellation) => HandleAsync(
            parsed,
            parsed.GetValue(ids) ?? [],
            "replayed",
            (failed, service, id) => failed.ReplayAsync(service, id, cancellation),
            (failed, service) => failed.ReplayAsync(service, Filter(parsed), cancellation),
            cancellation));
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
        command.Validators.Add(result =>
        {
            if (result.GetResult(ids) is null && result.GetResult(_queue) is null && result.GetResult(_type) is null)
            {
                result.AddError("Specify ids, or --queue or --type. --service alone would discard too much.");
            }
        });
        command.SetAction((parsed, cancellation) => HandleAsync(
            parsed,
            parsed.GetValue(ids) ?? [],
            "discarded",
            (failed, service, id) => failed.DiscardAsync(service, id, parsed.GetValue(reason)!, cancellation),
            (failed, service) =>
                failed.DiscardAsync(service, Filter(parsed), parsed.GetValue(reason)!, cancellation),
            cancellation));
        return command;
    }

    private static async Task<int> ListAsync(
        FailedFilter filter, string state, int limit, bool json, CancellationToken cancellation)
    {
        using var client = Client();
        var failed = new FailedMessages(client);
        var pages = new Dictionary<string, JsonNode>();
        var unavailable = new Dictionary<string, string>();
        foreach (var service in FailedMessages.GetServices(filter))
        {
            try
            {
                pages[service] = await failed.ListAsync(service, filter, state, limit, cancellation);
            }
            catch (SetupException failure)
            {
                // Still show the results of the other services when one is down.
                unavailable[service] = failure.Message;
            }
        }

        if (json)
        {
            Terminal.Write(JsonSerializer.Serialize(new { services = pages, unanswered = unavailable }, _indented));
        }
        else
        {
            ErrorsDisplay.List(pages, unavailable, state);
        }

        return unavailable.Count == 0 ? 0 : 1;
    }

    private static async Task<int> HandleAsync(
        ParseResult parsed,
        Guid[] ids,
        string done,
        Func<FailedMessages, string, Guid, Task> one,
        Func<FailedMessages, string, Task<long>> many,
        CancellationToken cancellation)
    {
        using var client = Client();
        var failed = new FailedMessages(client);
        var counts = new Dictionary<string, long>();
        foreach (var id in ids)
        {
            var (service, _) = await FindAsync(failed, id, Filter(parsed), cancellation);
            await one(failed, service, id);
            counts[service] = counts.GetValueOrDefault(service) + 1;
        }

        foreach (var service in ids.Length > 0 ? [] : FailedMessages.GetServices(Filter(parsed)))
        {
            counts[service] = await many(failed, service);
        }

        if (parsed.GetValue(_json))
        {
            Terminal.Write(JsonSerializer.Serialize(counts, _indented));
        }
        else
        {
            ErrorsDisplay.Handled(counts, done);
        }

        return 0;
    }

    private static async Task<(string Service, JsonNode Detail)> FindAsync(
        FailedMessages failed, Guid id, FailedFilter filter, CancellationToken cancellation) =>
        await failed.FindAsync(id, filter, cancellation)
        ?? throw new SetupException($"No service has a failed message {id}. ./ecom errors list shows them.");

    private static FailedFilter Filter(ParseResult parsed) => new(
        parsed.GetValue(_service), GetOptional(parsed, _queue), GetOptional(parsed, _type));

    // Not every subcommand has every option.
    private static string? GetOptional(ParseResult parsed, Option<string?> option) =>
        parsed.GetResult(option) is null ? null : parsed.GetValue(option);

    private static bool HasFilter(System.CommandLine.Parsing.CommandResult result) =>
        result.GetResult(_service) is not null
        || result.GetResult(_queue) is not null
        || result.GetResult(_type) is not null;

    private static Argument<Guid[]> Ids() => new("id")
    {
        Description = "Ids from the list. If omitted, the options select the messages.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private static SystemClient Client() => new(Installation.Resolve());
}
