using System.Text.Json;

namespace Ecom.Testing;

/// <summary>Parses the output of PostgreSQL's <c>explain (analyze, format json)</c>.</summary>
public static class QueryPlan
{
    /// <summary>Returns each plan node with the number of rows it read, including rows that a filter removed.</summary>
    public static IReadOnlyList<(string Node, double Rows)> ParseRows(string json)
    {
        using var plan = JsonDocument.Parse(json);
        var rows = new List<(string Node, double Rows)>();
        var waiting = new Stack<JsonElement>([plan.RootElement[0].GetProperty("Plan")]);
        while (waiting.TryPop(out var node))
        {
            var removed = node.TryGetProperty("Rows Removed by Filter", out var filtered) ? filtered.GetDouble() : 0;
            var read = node.GetProperty("Actual Rows").GetDouble() + removed;
            rows.Add((node.GetProperty("Node Type").GetString()!, read * node.GetProperty("Actual Loops").GetDouble()));
            if (node.TryGetProperty("Plans", out var below))
            {
                foreach (var child in below.EnumerateArray())
                {
                    waiting.Push(child);
                }
            }
        }

        return rows;
    }
}
