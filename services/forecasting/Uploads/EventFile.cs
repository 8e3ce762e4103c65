using Ecom.Forecasting.Events;
using Ecom.Forecasting.Sheets;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports events from a file with one event per line.</summary>
internal sealed class EventFile(PlanFile file, EventStore events)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var known = (await events.ReadAsync(null, 0, int.MaxValue, cancellation)).ToDictionary(one => one.EventId);
        foreach (var (line, sent) in file.ReadUnique(line => ParseLine(line, by, at), one => one.EventId))
        {
            if (await events.SaveAsync(sent, cancellation))
            {
                file.Saved(line, sent.EventId, known.GetValueOrDefault(sent.EventId), sent);
            }
            else
            {
                file.Reject(line, "category", EventRequests.NoProduct);
            }
        }

        file.WarnOfMoved(known.Values.Select(one => (one.EventId, one.Name, one.FirstDay)));
    }

    private static SalesEvent ParseLine(PlanLine line, string by, DateTimeOffset at)
    {
        var sent = new EventRequest
        {
            Name = line.Text("name"),
            Kind = line.RequiredText("kind").ToLowerInvariant(),
            FirstDay = line.RequiredDay("firstDay"),
            LastDay = line.Day("lastDay"),
            Category = line.Text("category"),
        };
        var id = line.GetId(sent.FirstDay);
        return sent.Validate(id) is var (field, problem)
            ? throw new InvalidFieldException(field, problem)
            : sent.ToEvent(id, by, at);
    }
}
