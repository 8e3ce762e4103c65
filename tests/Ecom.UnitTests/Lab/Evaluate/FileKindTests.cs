using Ecom.Algorithms.Recommendation;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Fraud;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Files of another kind or form than an evaluation expects.</summary>
public sealed class FileKindTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-kinds-");

    public void Dispose() => _folder.Delete(recursive: true);

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }

    [Fact]
    public void Ratings_are_not_accepted_as_item_lists()
    {
        var lines = Enumerable.Range(0, 60).Select(i => $"{i / 4},{100 + i},{(i % 5) + 1},{965_000_000 + i}\n");
        string[] ratings =
        [
            Write("named.csv", "userId,movieId,rating,timestamp\n1,122,5,965477081\n"),
            Write("plain.csv", string.Concat(lines)),
        ];

        Assert.All(ratings, path => Assert.Contains(
            "--ratings",
            Assert.Throws<SetupException>(() => InteractionFile.Read(path, new IdIndex(), new IdIndex())).Message,
            StringComparison.Ordinal));
        var lists = string.Concat(Enumerable.Range(0, 60).Select(i => $"{i} {100 + i} {200 + i}\n"));
        Assert.Equal(120, InteractionFile.Read(Write("lists.txt", lists), new IdIndex(), new IdIndex()).Count);
    }

    [Fact]
    public void Attributes_that_match_no_item_are_rejected()
    {
        var sequences = Write("sequences.txt", "1 4 5 6\n2 4 6\n");
        var attributes = Write("attributes.json", """{"B4":[1,2],"B5":[2]}""");

        var failure = Assert.Throws<SetupException>(() => ColdItemsEvaluation.Run(sequences, attributes, 1, _ => { }));

        Assert.Contains("describes none of the items", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Payments_may_be_quoted_and_separated_in_any_way()
    {
        var file = TransactionFile.Read(Write("payments.csv", """
            "TX_FRAUD";"TX_DATETIME";"CUSTOMER_ID";"TERMINAL_ID";"TX_AMOUNT"
            "0";"13.04.2018 00:00:31";"c;1";"t1";"1.250,50"
            "1";"02.05.2018 00:00:31";"c2";"t1";"7,00"

            """));

        Assert.Equal([125_050, 700], file.Amounts);
        Assert.Equal(["c;1", "c2"], file.CustomerIds);
        Assert.Equal(new DateTimeOffset(2018, 5, 2, 0, 0, 31, TimeSpan.Zero).ToUnixTimeMilliseconds(), file.AtMs[1]);
    }
}
