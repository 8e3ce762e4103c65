using System.IO.Compression;
using System.Text;
using Ecom.Algorithms.Recommendation;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Customers;
using Ecom.Lab.Evaluate.Forecast;
using Ecom.Lab.Evaluate.Fraud;
using Ecom.UnitTests.Import;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Evaluations read numbers and dates as an import does.</summary>
public sealed class LocalisedFileTests : IDisposable
{
    private static readonly Purchase[] _purchases =
        [new("Lee, A", new DateOnly(2026, 3, 5), 1250.5), new("B", new DateOnly(2026, 3, 13), 5)];

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("customer;date;number;value\nLee, A;05.03.2026;1;1.250,50\nB;13.03.2026;1;5\n")]
    [InlineData("\"Lee, A\",3/5/2026 9:05 PM,1,\"$1,250.50\"\nB,3/13/2026,1,$5\n")]
    [InlineData("Lee, A\t5 March 2026\t1\t1250,5\nB\t13 March 2026\t1\t5\n")]
    public void Purchases_may_come_from_any_spreadsheet(string text) =>
        Assert.Equal(_purchases, PurchaseFile.Read(Write(text)));

    [Fact]
    public void Space_separated_purchases_may_be_zipped_and_in_UTF_16()
    {
        var path = Path.Combine(_files.Folder, "purchases.zip");
        using (var archive = ZipFile.Open(path, ZipArchiveMode.Create))
        {
            archive.CreateEntryFromFile(_files.Write("a.txt", "B 20260313 1 5\n", Encoding.Unicode), "a.txt");
        }

        Assert.Equal(_purchases[1..], PurchaseFile.Read(new FileInfo(path)));
    }

    [Theory]
    [InlineData("A;2026-03-05;1;1.250\n", "1.250 may be thousands")]
    [InlineData("A,2026-03-05,1,\"1,250\"\n", "1,250 may be thousands")]
    [InlineData("A,05/03/2026,1,5\n", "05/03/2026 may begin with day or month")]
    public void Ambiguous_purchases_are_not_guessed(string text, string why) => Assert.Contains(
        why, Assert.Throws<SetupException>(() => PurchaseFile.Read(Write(text))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("unique_id;t;y\na;1;1.250,5\na;2;0,25\n", 1250.5, 0.25)]
    [InlineData("unique_id,t,y\na,1,1.250\na,2,2.125\n", 1.25, 2.125)]
    [InlineData("unique_id,t,y\na,1,1e-40\na,2,1e40\n", 1e-40, 1e40)]
    public void Series_have_either_decimal_sign(string text, double first, double second)
    {
        var series = Assert.Single(SeriesFile.Read(Write(text), horizon: 1, season: 1));

        Assert.Equal([first, second], series.History.Concat(series.Future));
    }

    [Theory]
    [InlineData("anna;lamp;3,5\nben;lamp;4\n")]
    [InlineData("anna lamp 3,5\nben lamp 4\n")]
    [InlineData("anna; lamp; 3.500\nben; lamp; 4\n")]
    [InlineData("Lee, A::lamp::3.5\nLee, B::lamp::4\n")]
    [InlineData("\"Lee, A\",7,3.5\n\"Lee, B\",7,4\n")]
    [InlineData("1;7;3,5;0,25\n2;7;4,0;0,75\n")]
    [InlineData("{\"user\":1,\"item\":7,\"rating\":3.5}\n{\"user\":2,\"item\":7,\"rating\":4}\n")]
    public void Ratings_have_either_decimal_sign_and_no_thousands(string text) =>
        Assert.Equal([3.5f, 4], RatingsFile.Read(Write(text).FullName).Values);

    [Theory]
    [InlineData(';', "2018-04-01;c;t;1.250;0", "1.250 may be thousands")]
    [InlineData(',', "04/01/2018,c,t,5,0", "may begin with day or month")]
    [InlineData(',', "10:15,c,t,5,0", "a time is")]
    public void Ambiguous_payments_are_not_guessed(char separator, string row, string why)
    {
        var file = Write("TX_DATETIME,CUSTOMER_ID,TERMINAL_ID,TX_AMOUNT,TX_FRAUD\n".Replace(',', separator) + row);

        var refused = Assert.Throws<SetupException>(() => TransactionFile.Read(file.FullName));

        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_item_with_rating_in_its_name_is_not_a_header() => Assert.Equal(
        4, InteractionFile.Read(Write("ann decorating-kit mug\nben mug lamp\n").FullName, new IdIndex(), new()).Count);

    [Fact]
    public void Features_may_have_thousands_and_codes_stay_texts()
    {
        var rows = LabelledFile.Read(
            Write("Spent;Code;Bought\n1.250,50;SKU1;yes\n7,25;SKU2;no\n"), new LabelChoice("Bought", null, []));

        Assert.Equal(["Spent", "Code = SKU1", "Code = SKU2"], rows.Features);
        Assert.Equal([1250.5f, 1, 0, 7.25f, 0, 1], rows.Values);
    }

    private FileInfo Write(string text) => new(_files.Write("data.csv", text));
}
