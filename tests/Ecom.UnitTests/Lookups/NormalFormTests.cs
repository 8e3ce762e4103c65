using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.UnitTests.Lookups;

/// <summary>Hashes of these forms are stored, so the expected values must never change.</summary>
public sealed class NormalFormTests
{
    private static readonly PersonalData _personal = new(new byte[32]);

    [Theory]
    [InlineData("name@gmail.com", "name+1@gmail.com", "Na.Me@GoogleMail.com", "Ann <n.a.m.e+a+b@gmail.com.>")]
    [InlineData("na.me-x@outlook.com", "Na.me-x+shop@outlook.com")]
    [InlineData("name@icloud.com", "name@me.com", "name+x@mac.com")]
    [InlineData("name@protonmail.com", "n_a-m.e@pm.me", "name@proton.me")]
    [InlineData("na.me@yandex.ru", "na-me@ya.ru")]
    [InlineData("name@yahoo.co.uk", "name-shop@yahoo.co.uk")]
    [InlineData("name@fastmail.com", "shop@name.fastmail.com")]
    [InlineData("name@xn--bcher-kva.example", "name@BÜCHER.example")]
    [InlineData("+44123@example.com", "+44123@example.com")]
    public void A_mailbox_has_the_exact_hash_of_its_normal_form(string normal, params string[] spellings) =>
        Assert.All(spellings, text => Assert.Equal(_personal.Email(normal)!.Hash, _personal.Mailbox(text)));

    [Theory]
    [InlineData("No-Email@shop.example", false)]
    [InlineData("noemi@shop.example", true)]
    public void Payers_do_not_share_a_placeholder(string email, bool isShared) =>
        Assert.Equal(isShared, _personal.Mailbox(email, "one") == _personal.Mailbox(email, "other"));

    [Theory]
    [InlineData("1highstreetls14ab", "1 High Street, Leeds, LS1 4AB", "1 HIGH ST. LS14AB Leeds",
        "No. 1, High St, Leeds LS1 4AB, England, U.K.", "#1 High St Leeds ls1 4ab United Kingdom")]
    [InlineData("flat2b12highstreet", "Flat 2B, 12 High Street", "12 High St, Apt. #2 b", "12 High St #2b")]
    [InlineData("flat2/12highstreet", "Unit 2, 12 High Street", "12 High St apt2", "Flat No. 2, 12 High St")]
    [InlineData("4streetjohnsroadstreetalbans", "4 St. John's Rd, St Albans", "4 Saint Johns Road, Saint Albans")]
    [InlineData("1600northfifthavenue60601", "1600 N. 5th Ave, Chicago, IL 60601-1234, USA",
        "1600 North Fifth Avenue 60601 Chicago IL")]
    [InlineData("5amullerstreet50667", "Müllerstraße 5a, 50667 Köln", "Mueller Str. 5 A, D-50667 Koeln, DE",
        "5a Mullerstrasse, Koln 50667, Deutschland", "Müllerstr.5a 50667 Köln")]
    [InlineData("12bisboulevardstreetetienne75002", "12 bis, bd St-Étienne, 75002 Paris, France",
        "12bis Boulevard Saint Etienne, Paris 75002")]
    [InlineData("7/3callealcalaizquierdamadrid28014", "C/ Alcalá, nº 7, 3º izq., 28014 Madrid, España",
        "Calle Alcala 7 3 izquierda Madrid 28014")]
    [InlineData("12kerkstreet1017gc", "Kerkstraat 12, 1017 GC Amsterdam", "Kerkstr. 12 Amsterdam 1017GC NL")]
    [InlineData("3placedante00185", "P.zza Dante, n. 3 - 00185 Roma, Italia", "Piazza Dante 3 00185 Roma")]
    [InlineData("5ringstreet1010", "Ringstraße 5, 1010 Wien, Österreich", "Ringstr. 5, Wien 1010")]
    [InlineData("flat2/14quincestreetls14ab", "Flat 2, 14 Quince Street, Leeds LS1 4AB", "2/14 Quince St LS1 4AB",
        "Flat 2, 14 Quince Street, Leeds, West Yorkshire, LS1 4AB", "Ann Lee, 2/14 Quince Street, Leeds LS1 4AB",
        "Dr J Lane Flat 2 14 Quince St Leeds West Yorkshire LS1 4AB", "Unit 2/14 Quince St, LS1 4AB, Leeds",
        "c/o Smith, 14 Quince St, Apt 2, West Yorkshire LS1 4AB", "XKQ 14 Quince St #2 Leeds LS1 4AB")]
    [InlineData("4streetjohnsroadal11aa", "4 St John's Rd, St Albans, AL1 1AA", "4 St Johns Road St Albans AL1 1AA")]
    [InlineData("4leedsroadls14ab", "4 Leeds Road, Leeds, LS1 4AB", "Ann Lee 4 Leeds Rd LS1 4AB")]
    [InlineData("4broadwayal11aa", "Ann Lee, 4 Broadway, St Albans AL1 1AA", "4 Broadway AL1 1AA")]
    [InlineData("5lindenweg50667", "Jan Roth, Lindenweg 5, 50667 Köln", "Lindenweg 5, Köln, NRW, 50667")]
    public void Spellings_of_an_address_have_one_form(string normal, params string[] spellings) =>
        Assert.All(spellings, text => Assert.Equal(normal, PostalAddresses.Normalize(text)));

    [Theory]
    [InlineData("1/12 High St", "11/2 High St", "112 High St", "12/1 High St", "12 High St", "12a High St")]
    [InlineData("Flat 1, 12 High St", "Flat 11, 2 High St", "Flat 12, 1 High St", "Flat A, 12 High St", "12 High St")]
    [InlineData("12 Route 66", "66 Route 12", "1 23rd St", "12 3rd St")]
    [InlineData("1 High St", "1 High Rd", "1 High Pl", "1 High St LS1 4AB", "1 High St LS1 4AD")]
    [InlineData("2 rue de France", "2 rue de Suisse", "2 Via Italia", "2 Via Francia")]
    [InlineData("1 Main St, Springfield, IL", "1 Main St, Springfield, MA")]
    [InlineData("東京都港区1-2-3", "東京都港区12-3", "東京都北区1-2-3")]
    public void Different_places_stay_different(params string[] addresses) =>
        Assert.Distinct(addresses.Select(PostalAddresses.Normalize));

    [Theory]
    [InlineData("Leeds LS1 4AB", "14 Mill St", "14a Mill St", "15 Mill St", "2/14 Mill St", "3/14 Mill St",
        "14/2 Mill St", "2-14 Mill St", "14 Mill Rd", "14 Mill Lane", "14 Mill Lane Close", "Top Flat, 14 Mill St",
        "Basement, 14 Mill St", "Room 1, 14 Mill St", "14 Mill St, Room 2", "14 Mill St, Block A", "14 Mill Villas",
        "14 Mill St, Block B", "Rose Cottage, Mill St", "Ivy Cottage, Mill St", "14 Mill Cottages")]
    [InlineData("Chicago IL 60601", "1 Main St", "1 Main St N", "1 Main St S", "1 N St Louis St", "1 N St Clair St",
        "1 County Road K", "1 County Road J", "1 Main St Apt PH", "1 Main St 4K", "PO Box 1", "PO Box 2")]
    [InlineData("75002 Paris", "2 rue St Denis", "2 rue St Martin", "2 rue St Denis, gauche", "2 av St Denis")]
    [InlineData("St. Gallen 9000", "Ringstr. 5", "Hauptstr. 5", "Am Markt 5", "Am Bach 5", "Am Bach 5, EG links")]
    public void Homes_in_one_postcode_stay_different(string town, params string[] homes) =>
        Assert.Distinct(homes.Select(home => PostalAddresses.Normalize($"{home}, {town}")));

    [Theory]
    [InlineData("1 High Street, SW1A 1AA")]
    [InlineData("22 Queen's Avenue, Lincoln")]
    [InlineData("1600 Pennsylvania Avenue, 20500")]
    public void An_address_in_normal_form_keeps_its_hash(string address) =>
        Assert.Equal(_personal.Address(address)!.Hash, _personal.NormalizedAddress(address));

    [Theory]
    [InlineData("+447700900123", "GB", "07700 900123", "0044 7700 900123", "+44 (0)7700-900123", "447700900123",
        "7700900123", "'+447700900123")]
    [InlineData("+447700900123", "US", "011 44 7700 900123", "(+44) 7700 900123")]
    [InlineData("+12025550143", "US", "(202) 555-0143", "1-202-555-0143", "202.555.0143 ext. 7")]
    [InlineData("+390669812345", "IT", "06 6981 2345", "+39 06 69812345")]
    [InlineData("+393931234567", "IT", "393 123 4567", "393931234567")]
    [InlineData("+78125550143", "RU", "8 812 555 01 43", "+7 812 555 01 43")]
    [InlineData("7700900123", "", "07700 900123")]
    [InlineData(null, "GB", "0000000", "+44 0000 000000", "1111111111", "0123456789", "07000000000", "n/a", "123",
        "4.477E+11", "+999 1234 5670", "+", "()")]
    public void A_phone_number_is_read_in_its_country(string? normal, string country, params string[] spellings) =>
        Assert.All(spellings, text => Assert.Equal(normal, PhoneNumbers.Normalize(text, country)));

    [Fact]
    public void No_text_makes_a_normal_form_fail()
    {
        var random = new Random(1);
        string[] parts =
            [.. "1 00 12345 ls1 4ab flat # / - . , + @ uk de st ß º ٣ 😀 \u0301 \" < >".Split(' '), " ", " "];
        Assert.All(Enumerable.Range(0, 5_000).Select(i => string.Concat(random.GetItems(parts, i % 12))), text =>
            _ = (_personal.NormalizedAddress(text), _personal.Mailbox(text), _personal.Phone(text, "GB")));
    }
}
