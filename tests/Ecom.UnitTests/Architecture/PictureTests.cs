using System.Reflection;
using System.Text.RegularExpressions;
using Ecom.Cli.Services;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.UnitTests.Contracts;
using MassTransit;

namespace Ecom.UnitTests.Architecture;

/// <summary>The solid arrows in docs/architecture.md are the messages and calls of the code.</summary>
public sealed partial class PictureTests
{
    private static readonly (string From, string To)[] _calls =
    [
        .. from key in ServiceKeys.Requests
           from receiver in key.Value.Keys
           select (key.Key.Replace("-service", "", StringComparison.Ordinal), receiver),
    ];

    [Fact]
    public void The_picture_shows_who_consumes_whose_messages()
    {
        var rows = Repository.Read("docs/reference/api.md").Split('\n').Select(line => line.Split(" | ")).ToArray();
        var consumed =
            from service in ServiceDefinition.All
            from consumer in MessagingExtensions.FindConsumers(Assembly.Load(service.Assembly))
            from type in consumer.GetInterfaces()
            where type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IConsumer<>)
            let row = rows.Single(cells => cells[0] == $"| `{Messages.GetName(type.GenericTypeArguments[0])}`")
            from publisher in row[1].Split(", ").Intersect(ServiceDefinition.All.Select(one => one.Name))
            select (publisher, service.Name);

        Assert.Equal(Describe(consumed), Describe(ReadArrows("Messages")));
    }

    [Fact]
    public void The_picture_shows_who_may_call_whom() =>
        Assert.Equal(Describe(_calls), Describe(ReadArrows("HTTP calls")));

    [Fact]
    public void Services_call_each_other_only_for_a_stated_reason()
    {
        var explained =
            from row in ReadSection("HTTP calls").Split('\n')
            where row.StartsWith("| `", StringComparison.Ordinal)
            let names = row.Split(" | ")[0].Split('`').Where((_, at) => at % 2 == 1).ToArray()
            from other in names.Skip(1)
            from call in new[] { (names[0], other), (other, names[0]) }
            select call;

        Assert.Equal(Describe(_calls.Where(call => _calls.Contains((call.To, call.From)))), Describe(explained));
    }

    private static string ReadSection(string heading) =>
        Repository.Read("docs/architecture.md").Split($"\n### {heading}\n")[1].Split("\n#")[0];

    private static IEnumerable<(string, string)> ReadArrows(string heading) =>
        from arrow in Arrow().Matches(ReadSection(heading))
        from to in arrow.Groups[2].Value.Split(" & ")
        select (arrow.Groups[1].Value, to);

    private static IEnumerable<string> Describe(IEnumerable<(string From, string To)> arrows) => arrows
        .Where(arrow => arrow.From != arrow.To).Select(arrow => $"{arrow.From} --> {arrow.To}").Distinct().Order();

    [GeneratedRegex(@"(\S+) --> (.+)")]
    private static partial Regex Arrow();
}
