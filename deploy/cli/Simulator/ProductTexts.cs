namespace Ecom.Cli.Simulator;

/// <summary>Derives a German name and attributes from a generated product's name.</summary>
internal static class ProductTexts
{
    private const string Nouns = """
        Mixer=Rührgerät, Pan=Pfanne, Kettle=Wasserkocher, Knife Set=Messerset, Baking Tray=Backblech,
        Storage Jar=Vorratsglas, Planter=Pflanzkübel, Hose=Gartenschlauch, Lantern=Laterne, Parasol=Sonnenschirm,
        Bird Table=Vogelhaus, Trowel Set=Schaufelset, Desk Lamp=Tischlampe, Floor Lamp=Stehlampe,
        Fairy Lights=Lichterkette, Spotlight=Strahler, Candle Holder=Kerzenhalter, Wooden Train=Holzeisenbahn,
        Building Set=Baukasten, Plush Bear=Plüschbär, Board Game=Brettspiel, Notebook=Notizbuch, Fountain Pen=Füller,
        Desk Organiser=Stiftehalter, Gift Wrap=Geschenkpapier, Calendar=Kalender, Backpack=Rucksack,
        Tote Bag=Tragetasche, Lunch Bag=Kühltasche, Travel Case=Koffer, Wash Bag=Kulturbeutel, Cushion=Kissen,
        Throw=Decke, Apron=Schürze, Tea Towel Set=Geschirrtücher, Bath Mat=Badematte, Headphones=Kopfhörer,
        Speaker=Lautsprecher, Power Bank=Powerbank, Smart Plug=Funksteckdose, Yoga Mat=Yogamatte,
        Water Bottle=Trinkflasche, Dumbbell=Hantel, Skipping Rope=Springseil, Bike Light=Fahrradlicht,
        Hand Cream=Handcreme, Soap Set=Seifenset, Face Mask=Gesichtsmaske, Bath Salts=Badesalz, Hairbrush=Haarbürste,
        Dog Bed=Hundebett, Cat Tree=Kratzbaum, Lead=Leine, Feeding Bowl=Futternapf, Chew Toy=Kauspielzeug,
        Picture Frame=Bilderrahmen, Wall Clock=Wanduhr, Mirror=Spiegel, Garland=Girlande
        """;

    private static readonly string[][] _nouns = [.. Nouns.Split(',').Select(pair => pair.Trim().Split('='))];
    private static readonly string[] _colours = ["black", "white", "green", "blue", "red"];

    public static KeyValuePair<string, object?>[] GetFields(string name) =>
        [new("names", GetNames(name)), new("attributes", GetAttributes(name))];

    private static object GetNames(string name) => new
    {
        de = Array.Find(_nouns, noun => name.Contains(noun[0], StringComparison.Ordinal)) is [var english, var german]
            ? name.Replace(english, german, StringComparison.Ordinal)
            : name,
    };

    private static object GetAttributes(string name)
    {
        var number = name.Sum(letter => letter);
        return new
        {
            colour = _colours[number % _colours.Length],
            weight_g = 100 + (number % 37 * 50),
            recycled = name.Contains(" Eco ", StringComparison.Ordinal),
        };
    }
}
