using static Ecom.Cli.Simulator.Fashion.Season;

namespace Ecom.Cli.Simulator.Fashion;

/// <summary>The fashion shop's styles and variants. A product is addressed by its index among the variants.</summary>
internal sealed class Assortment
{
    private static readonly (string? Name, double Share)[] _sizes =
        [("XS", 0.08), ("S", 0.22), ("M", 0.35), ("L", 0.24), ("XL", 0.11)];

    private static readonly double[] _sizeSums = ShopCalendar.RunningSums(_sizes.Select(size => size.Share));
    private static readonly string[] _colours = ["Navy", "Green", "Black", "White", "Red", "Sand", "Grey"];
    private static readonly string[] _brands = ["Alder", "Fernhill", "Kestrel", "Northway", "Rosewick"];

    private static readonly Style[] _permanent =
    [
        new("Slim Jeans", "Schmale Jeans", "Women / Trousers", 60, 5) { GoesWith = "leather-belt" },
        new("Wide Trousers", "Weite Hose", "Women / Trousers", 55, 1),
        new("Striped Top", "Ringelshirt", "Women / Tops", 25, 2.5),
        new("Silk Blouse", "Seidenbluse", "Women / Tops", 70, 1),
        new("Wrap Dress", "Wickelkleid", "Women / Dresses", 65, 1.5) { ReturnRate = 0.55 },
        new("Sundress", "Sommerkleid", "Women / Dresses", 45, 2) { Season = Summer, GoesWith = "straw-hat" },
        new("Party Dress", "Partykleid", "Women / Dresses", 85, 1.5) { Season = Christmas },
        new("Swimsuit", "Badeanzug", "Women / Swimwear", 35, 1.5) { Season = Summer },
        new("Cardigan", "Strickjacke", "Women / Knitwear", 55, 1.5) { Season = Winter },
        new("Star Jumper", "Sternenpullover", "Women / Knitwear", 40, 2) { Season = Christmas },
        new("Wool Coat", "Wollmantel", "Women / Coats", 150, 1) { Season = Winter, GoesWith = "wool-scarf" },
        new("Leather Jacket", "Lederjacke", "Women / Coats", 220, 2) { CartChance = 0.02 },
        new("Crew T-Shirt", "Rundhalsshirt", "Men / Shirts", 18, 3),
        new("Oxford Shirt", "Oxfordhemd", "Men / Shirts", 45, 2) { GoesWith = "chinos" },
        new("Linen Shirt", "Leinenhemd", "Men / Shirts", 50, 2) { Season = Summer },
        new("Chinos", "Chinohose", "Men / Trousers", 50, 1.5),
        new("Swim Shorts", "Badeshorts", "Men / Swimwear", 25, 1.2) { Season = Summer },
        new("Merino Jumper", "Merinopullover", "Men / Knitwear", 70, 1.5) { Season = Winter, GoesWith = "wool-wash" },
        new("Reindeer Jumper", "Rentierpullover", "Men / Knitwear", 40, 2.5) { Season = Christmas },
        new("Parka", "Parka", "Men / Coats", 130, 0.8) { Season = Winter },
        new("Leather Belt", "Ledergürtel", "Accessories / Belts", 28, 0.6),
        new("Canvas Tote", "Stofftasche", "Accessories / Bags", 20, 1),
        new("Weekend Bag", "Reisetasche", "Accessories / Bags", 110, 0.5),
        new("Straw Hat", "Strohhut", "Accessories / Hats", 24, 0.8) { Season = Summer },
        new("Beanie", "Mütze", "Accessories / Hats", 18, 0.8) { Season = Winter },
        new("Wool Scarf", "Wollschal", "Accessories / Scarves", 32, 0.8) { Season = Winter },
        new("Festive Socks", "Weihnachtssocken", "Accessories / Socks", 10, 2) { Season = Christmas },
        new("Wool Wash", "Wollwaschmittel", "Care / Laundry", 12, 0.4) { LastsDays = 56 },
        new("Face Cream", "Gesichtscreme", "Care / Skin", 24, 0.5) { LastsDays = 42 },
        new("Hand Soap", "Handseife", "Care / Skin", 9, 0.4) { LastsDays = 28 },
        new("Face Masks", "Gesichtsmasken", "Care / Skin", 14, 0.4) { LastsDays = 14 },
        new("Care Set", "Pflegeset", "Care / Skin", 36, 0.8) { Parts = [("face-cream", 1), ("hand-soap", 2)] },
    ];

    private static readonly Style[] _yearly =
    [
        new("Print Dress", "Bedrucktes Kleid", "Women / Dresses", 55, 2) { Season = Summer },
        new("Resort Shirt", "Freizeithemd", "Men / Shirts", 38, 1.5) { Season = Summer },
    ];

    private readonly ILookup<string, int> _byGroup;

    public Assortment(int seed, DateOnly first, DateOnly last)
    {
        var editions =
            from year in Enumerable.Range(first.Year, last.Year - first.Year + 1)
            from style in _yearly
            select style with
            {
                Name = $"{style.Name} {year}",
                GermanName = $"{style.GermanName} {year}",
                Year = year,
                Replaces = year > first.Year ? ToId($"{style.Name} {year - 1}") : null,
            };
        Styles = [.. _permanent.Concat(editions).Select(style => Complete(style, seed))];
        Variants = [.. Styles.SelectMany(CreateVariants)];
        _byGroup = Variants.Index().ToLookup(one => one.Item.Style.Group, one => one.Index);
        Catalogue = new Catalogue([.. Variants.Select(ToProduct)], []);
    }

    public IReadOnlyList<Style> Styles { get; }

    public IReadOnlyList<Variant> Variants { get; }

    /// <summary>The variants as the checkout and the customer generator need them.</summary>
    public Catalogue Catalogue { get; }

    public static string DrawSize(RandomStream random) => _sizes[random.Weighted(_sizeSums)].Name!;

    public IEnumerable<int> GetProducts(string group) => _byGroup[group];

    /// <summary>Draws a colour of a style in the given size.</summary>
    public int DrawProduct(string group, string size, RandomStream random)
    {
        int[] fitting = [.. _byGroup[group].Where(product => (Variants[product].Size ?? size) == size)];
        return fitting[random.Weighted(ShopCalendar.RunningSums(fitting.Select(one => Variants[one].Share)))];
    }

    /// <summary>Returns what one unit takes from the stock: a bundle's components, or else the product.</summary>
    public IEnumerable<(int Product, int Quantity)> GetParts(int product) => Variants[product].Style.Parts
        .Select(part => (_byGroup[part.ProductId].Single(), part.Quantity)).DefaultIfEmpty((product, 1));

    private static string ToId(string name) => name.Trim().Replace(' ', '-').ToLowerInvariant();

    private static Style Complete(Style style, int seed)
    {
        var random = new RandomStream(seed, "style " + style.Name);
        var usualReturns = style.HasSizes ? random.Uniform(0.12, 0.26) : style.HasColours ? 0.05 : 0;
        return style with
        {
            Group = ToId(style.Name),
            Brand = random.Pick(_brands),
            Elasticity = -random.Uniform(1.1, 1.9),
            Cost = Math.Round(style.Price * (decimal)random.Uniform(0.28, 0.4), 2),
            ReturnRate = Math.Max(style.ReturnRate, usualReturns),
        };
    }

    // Colours do not depend on the seed, so that every seed has the same product ids.
    private static IEnumerable<Variant> CreateVariants(Style style)
    {
        var first = new RandomStream(0, style.Group).Int(0, _colours.Length - 1);
        (string? Name, double Share)[] none = [(null, 1)];
        var colours = style.HasColours ? [(_colours[first], 0.65), (_colours[first + 1], 0.35)] : none;
        return
            from colour in colours
            from size in style.HasSizes ? _sizes : none
            let id = ToId($"{style.Group} {colour.Name} {size.Name}")
            select new Variant(id, style, colour.Name, size.Name, colour.Share * size.Share);
    }

    private static ShopProduct ToProduct(Variant variant) => new()
    {
        ProductId = variant.ProductId,
        Name = variant.Name,
        Brand = variant.Style.Brand,
        Category = variant.Style.Category,
        Price = variant.Style.Price,
        Popularity = variant.Style.Popularity * variant.Share,
        Quality = 4.7 - (3.5 * variant.Style.ReturnRate),
    };
}
