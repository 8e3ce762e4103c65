using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Screening;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Lookups;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops;
using Ecom.Shops.Lookups;
using Ecom.Testing;
using Ecom.UnitTests.Ingestion;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using static Ecom.Shops.Lookups.PaymentLookups;

namespace Ecom.UnitTests.Lookups;

public sealed class LookupFileTests
{
    private static readonly byte[] _database =
        MaxMindFile.Write(("203.0.113.0/24", """{"country":"NL","vpn":true}"""));

    private readonly PaymentLookups _lookups = new(new Shop(Options.Create(new ShopOptions { Country = "GB" })));
    private readonly Dictionary<string, string> _versions = [];

    [Theory]
    [InlineData("""{"country":{"iso_code":"NL","names":{"en":"x"}},"registered_country":{"iso_code":"US"}}""")]
    [InlineData("""{"country":"NL","country_name":"Netherlands"}""")]
    [InlineData("""{"country":"Low Countries","country_code":"NL"}""")]
    public async Task Countries_are_read_in_each_publishers_layout(string json)
    {
        var file = await LoadAsync(IpCountries, MaxMindFile.Write(
            ("203.0.113.0/25", json), ("2001:db8::/32", json), ("2002:cb00::/32", json)));

        string[] addresses =
            ["203.0.112.255", "203.0.113.0:80", "::ffff:203.0.113.127", "203.0.113.128", "2001:db8:f::1", "x"];
        Assert.Equal([null, "NL", "NL", null, "NL", null], addresses.Select(ip => _lookups.FindIp(ip).Country));
        Assert.Equal((2, 2026), (file.Entries, file.BuiltAt?.Year));
        Assert.Null(_lookups.FindIp("203.0.113.1").IsProxy);
    }

    [Theory]
    [InlineData("""{"is_anonymous":true,"is_tor_exit_node":true}""", true)]
    [InlineData("""{"hosting":"true","vpn":""}""", true)]
    [InlineData("""{"traits":{"user_type":"hosting"}}""", true)]
    [InlineData("""{"is_hosting":false,"vpn":""}""", false)]
    [InlineData("""{"hosting":true,"relay":true}""", false)]
    public async Task Proxies_are_read_in_each_publishers_layout(string json, bool isProxy)
    {
        await LoadAsync(IpProxies, MaxMindFile.Write(("192.0.2.1/32", """{"tor":true}"""), ("192.0.2.2/32", json)));

        Assert.Equal(isProxy, _lookups.FindIp("192.0.2.2").IsProxy);
    }

    [Fact]
    public async Task A_download_is_unpacked_unless_it_is_incomplete_or_of_another_kind()
    {
        using var download = new MemoryStream();
        await using (var archive = new TarWriter(new GZipStream(download, CompressionLevel.Fastest)))
        {
            await archive.WriteEntryAsync(
                new UstarTarEntry(TarEntryType.RegularFile, "a/b.mmdb") { DataStream = new MemoryStream(_database) });
        }

        Assert.Equal(1, (await LoadAsync(IpCountries, download.ToArray())).Entries);
        await RejectAsync(IpCountries, download.ToArray()[..^20], "incomplete");
        await RejectAsync(IpCountries, _database[..^20], "its end is missing");
        await RejectAsync(IpCountries, [0xFF, 0xFF, 0xFF, .. _database[3..]], "The database is damaged");
        await RejectAsync(IpCountries, MaxMindFile.Write(("192.0.2.0/24", """{"asn":"1"}""")), "has no countries");
    }

    [Fact]
    public async Task A_file_that_is_not_unicode_needs_its_charset()
    {
        var file = Encoding.Latin1.GetBytes("müll.example");

        await Assert.ThrowsAsync<BadHttpRequestException>(() => LoadAsync(DisposableDomains, file));
        await LoadAsync(DisposableDomains, file, "windows-1252");

        Assert.True(_lookups.IsDisposable("xn--mll-hoa.example"));
    }

    [Theory]
    [InlineData("400000", "US", "credit", "visa")]
    [InlineData("41111150", "GB", "prepaid", "visa")]
    [InlineData("41111151", "GB", "debit", "visa")]
    [InlineData("411111", "GB", null, "visa")]
    [InlineData("411200", "US", "credit", "visa")]
    [InlineData("370000", null, "credit", "amex")]
    [InlineData("510000", null, null, null)]
    public async Task The_narrowest_card_range_applies(string bin, string? country, string? funding, string? scheme)
    {
        await LoadAsync(CardRanges, """
            Card ranges
            iin_start;iin_end;Scheme;Brand;Type;Prepaid;Country
            41111150;;visa;Gift;debit;y;GB
            4;;VISA;;credit;;USA
            411100;411199;visa;;Debit;;United Kingdom
            37;;American Express;;CHARGE CARD;;ZZ
            """u8.ToArray());

        Assert.Equal(new RangeValue(country, funding, scheme), _lookups.FindCard(bin) ?? new RangeValue());
    }

    [Fact]
    public async Task A_disposable_domain_includes_its_subdomains()
    {
        Assert.Null(_lookups.IsDisposable("trash.example"));
        await LoadAsync(
            DisposableDomains, "# A; b, c\r\nDomain\r\n*.Trash.example # old\r\nmüll.example"u8.ToArray());

        string[] domains = ["trash.example", "a.b.trash.example", "xn--mll-hoa.example", "nottrash.example"];
        Assert.Equal([true, true, true, false], domains.Select(_lookups.IsDisposable));
    }

    [Theory]
    [InlineData(CardRanges, "", "empty")]
    [InlineData(CardRanges, "trash.example", "Line 1 must name the columns")]
    [InlineData(CardRanges, "bin,country\n", "no rows")]
    [InlineData(CardRanges, "bin,country\n411111,GB\n4222", "Line 3: the row has 1 of 2")]
    [InlineData(CardRanges, "bin,country\n\n4.11E+07,GB", "Line 3: \"4.11E+07\" is not a prefix")]
    [InlineData(CardRanges, "bin,country\n411111,Atlantis", "Line 2: \"Atlantis\" is not a country")]
    [InlineData(CardRanges, "bin,funding\n411111,gold", "Line 2: \"gold\" is not credit")]
    [InlineData(CardRanges, "bin,country\n42-41,GB", "Line 2: the range must run")]
    [InlineData(CardRanges, "bin,country\n41,GB\n41,DE", "Line 3: line 2 has the same range")]
    [InlineData(CardRanges, "bin,country,bank\n41,GB,\"A\n42,DE,B\n", "Line 2 opens a quote")]
    [InlineData(DisposableDomains, "trash.example\ncom", "Line 2 is not a domain")]
    [InlineData(DisposableDomains, "<html>Not found</html>", "is a web page")]
    [InlineData(DisposableDomains, "id,domain\n1,trash.example\n2,com", "Line 3 is not a domain")]
    [InlineData(CardRanges, "bin,country\n41,GB\n#REF!,DE", "Line 3: \"#REF!\" is not a prefix")]
    [InlineData(IpProxies, "bin,country\n41,GB", "not a MaxMind database")]
    public Task A_bad_file_is_rejected_with_its_cause(string name, string text, string cause) =>
        RejectAsync(name, Encoding.UTF8.GetBytes(text), cause);

    [Theory]
    [InlineData("", "NL True LT prepaid electron True 411111")]
    [InlineData(
        """ "card_country":"DE","card_funding":"debit","card_scheme":"visa","ip_is_proxy":false, """
            + """ "email_is_disposable":false, """,
        "NL False DE debit visa False 411111")]
    public async Task A_request_an_event_and_its_replay_get_the_same_missing_fields(string sent, string expected)
    {
        await LoadAsync(IpCountries, _database);
        await LoadAsync(IpProxies, _database);
        await LoadAsync(CardRanges, "bin,country,funding,scheme\n41111111,LT,prepaid,electron"u8.ToArray());
        await LoadAsync(DisposableDomains, "trash.example"u8.ToArray());
        var fields = $$"""
            { {{sent}} "payment_id":"p","amount":5,"currency":"GBP","email":"ann+1@trash.example","ip":"203.0.113.7",
             "phone":"07700 900123","card_number":"4111111111111111","billingAddress":"1 High St",
             "shipping_address":"2 High Rd"}
            """;
        var json = $$"""{"event":"Payment Attempted","context":{"ip":"203.0.113.7"},"properties":{{fields}} }""";
        var personal = Read.Personal;
        var reader = new EventReader(
            new EventVocabulary(new MoneyConverter("GBP", []), personal, 10, [], null, _lookups), personal, 9999, 16);

        var rejectedTwice = Send(Send(json).Payload!).Payload!;

        Assert.DoesNotMatch(@"ann\W|High|7700 9|203\.0|411111111", rejectedTwice);
        PaymentAttempted[] payments =
        [
            AssessBody.Parse(JsonElement.Parse(fields), JsonSerializerOptions.Web).Request
                .ToPayment("GBP", personal, Read.Now, _lookups),
            Accept(json),
            Accept(rejectedTwice),
        ];
        Assert.All(payments, paid =>
        {
            Assert.Equal(expected, $"{paid.Source.IpCountry} {paid.IpIsProxy} {paid.CardCountry} {paid.CardFunding} "
                + $"{paid.CardScheme} {paid.EmailIsDisposable} {paid.CardBin}");
            Assert.Equal(personal.Email("ann+1@trash.example")!.Hash, paid.EmailHash);
            Assert.Equal(personal.Email("ann@trash.example")!.Hash, paid.MailboxHash);
            Assert.Equal(personal.Phone("+447700900123", null), paid.PhoneHash);
            Assert.Equal(personal.Address("1 High Street")!.Hash, paid.NormalizedBillingAddressHash);
            Assert.Equal(personal.Address("2 High Road")!.Hash, paid.NormalizedShippingAddressHash);
        });

        ReadEvent Send(string text) => reader.Read(Encoding.UTF8.GetBytes(text), new Receipt("shop", Read.Now));

        PaymentAttempted Accept(string text) =>
            Read.Message<PaymentAttempted>(Send(text.Insert(1, "\"userId\":\"u\",")));
    }

    private async Task RejectAsync(string name, byte[] bytes, string cause) => Assert.Contains(
        cause,
        (await Assert.ThrowsAsync<InvalidDataException>(() => LoadAsync(name, bytes))).Message,
        StringComparison.Ordinal);

    private async Task<CompiledFile> LoadAsync(string name, byte[] bytes, string? charset = null)
    {
        using var compiler = new LookupCompiler();
        var file = await compiler.CompileAsync(name, new MemoryStream(bytes), null, new(charset), default);
        _versions[name] = GetVersion(file.Table);
        await _lookups.UpdateAsync(_versions, (_, _) => Task.FromResult<byte[]?>(file.Table));
        return file;
    }
}
